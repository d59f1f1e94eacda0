/* The page's search, which also finds folded frames. */

let expression = null;

/** How many matches the user has stepped through since the search changed. */
let visited = 0;

function search() {
  const field = get('search');
  expression = null;
  visited = 0;
  field.removeAttribute('aria-invalid');
  get('found').textContent = '';
  try {
    expression = field.value === '' ? null : new RegExp(field.value, 'i');
  } catch (error) {
    field.setAttribute('aria-invalid', 'true');
    get('found').textContent = 'Not a regular expression yet';
  }
  highlight();
  if (expression) {
    get('found').textContent = foundText(fullTree.search(expression));
    goToMatch(0);
  }
}

function highlight() {
  painter.found = expression && tree.search(expression);
  draw();
}

function foundText({frames, total, totalBefore}) {
  const count = `${whole(frames)} ${frames === 1 ? 'frame' : 'frames'}`;
  return frames === 0 ? 'No match' : tree.compared
    ? `${tables.perMessage(totalBefore)} → ${tables.perMessage(total)} ${tables.each} in ${count}`
    : `${percent(total, tree.total[0])} in ${count}`;
}

function searchFor(name) {
  get('search').value = '^' + name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&') + '$';
  search();
  nextMatch();
  graph.scrollIntoView({block: 'nearest'});
}

/** Steps through the matches from the largest to the smallest, and zooms in on any that is too narrow to read. */
function nextMatch() {
  if (expression && goToMatch(visited++) && painter.span(painter.focus)[1] < 60) {
    zoom(painter.focus);
  }
}

/** Unfolds the graph if the match is a folded frame. Returns whether there is a match. */
function goToMatch(rank) {
  const matches = chosenTree === fullTree
    ? matchesIn(fullTree)
    : [...matchesIn(foldedTree), ...matchesIn(fullTree).filter(({frame}) => foldedTree.isFolded[frame])];
  if (matches.length > 0) {
    const {view, frame} = matches.sort((one, other) => other.width - one.width)[rank % matches.length];
    show(view);
    focus(frame);
  }
  return matches.length > 0;
}

function matchesIn(view) {
  const widths = view.sums(i => WIDTHS[painter.widths].own(view, i));
  const {matches} = view.search(expression);
  return [...matches.keys()].filter(i => matches[i] && widths[i] > 0).map(i => ({view, frame: i, width: widths[i]}));
}
