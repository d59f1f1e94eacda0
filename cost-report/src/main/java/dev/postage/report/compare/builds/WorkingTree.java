package dev.postage.report.compare.builds;

import java.nio.file.Path;

/**
 * The user's files in which a project is built in place, beside a checkout of the same project.
 *
 * @param root the top folder of the repository
 */
record WorkingTree(Path root, Path checkout, InPlaceBuild build) {
    /** Translates the folder of a module, unless it is in the checkout already. That may itself be below the root. */
    Path toCheckout(Path module) {
        return module.startsWith(checkout)
                ? module
                : checkout.resolve(root.relativize(module)).normalize();
    }

    Path fromCheckout(Path module) {
        return root.resolve(checkout.relativize(module));
    }
}
