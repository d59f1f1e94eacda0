package dev.postage.agent.sites;

/** Supplies the layout of a class's counter page. For a class from the class cache it is parsed only on demand. */
public interface SiteSource {
    /** The layout. */
    ClassSites sites();
}
