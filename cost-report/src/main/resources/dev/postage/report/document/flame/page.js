/* Ties the graph, its tables and what a person does together. */

const get = id => document.getElementById(id);
const data = JSON.parse(get('data').textContent);
const fullTree = new Tree(data);
const hasOwnCode = fullTree.method.some((_, i) =>
  fullTree.isOwn(i) && (fullTree.total[i] !== 0 || fullTree.totalBefore[i] !== 0));
const foldedTree = hasOwnCode ? new FoldedTree(fullTree) : null;
const canFold = hasOwnCode && foldedTree.size < fullTree.size;

/** The tree that the user chose and the one on screen, which differ after a search has gone to a folded frame. */
let chosenTree = canFold ? foldedTree : fullTree;
let tree = chosenTree;

const tables = new Tables(tree);
const painter = new Painter(tree, get('canvas'));
const graph = get('graph');

/* Drawing */

let isDue = false;

function draw() {
  if (!isDue) {
    isDue = true;
    requestAnimationFrame(() => {
      isDue = false;
      painter.paint(graph.clientWidth, graph.scrollTop, graph.clientHeight, devicePixelRatio);
    });
  }
}

/** Makes room for all rows. */
function measure() {
  painter.restyle();
  get('extent').style.height = painter.height + 'px';
  graph.style.height = Math.min(painter.height, Math.max(240, Math.round(innerHeight * (innerWidth > 600 ? 0.6 : 0.5)))) + 'px';
  draw();
}

/** Scrolls to the most expensive own frame or, if there is none, to where the graph begins to branch. */
function overview() {
  const own = painter.widestOwn();
  const toLeaves = own > 0 ? 0.6 : 0.9;
  const above = graph.clientHeight * (painter.inverted ? 1 - toLeaves : toLeaves);
  graph.scrollTop = painter.top(own || painter.trunk()) - above;
}

function reveal(i) {
  const top = painter.top(i);
  const margin = painter.row * 2;
  if (top - margin < graph.scrollTop) {
    graph.scrollTop = top - margin;
  } else if (top + painter.row + margin > graph.scrollTop + graph.clientHeight) {
    graph.scrollTop = top + painter.row + margin - graph.clientHeight;
  }
}

/* Where one is */

function focus(i) {
  painter.focus = i;
  if (!tree.isAbove(painter.zoom, i) && !tree.isAbove(i, painter.zoom)) {
    painter.zoom = 0;
  }
  get('frame-name').replaceChildren(...nameParts(i));
  get('frame').replaceChildren(...tables.frame(i));
  const callees = tree.callees(i).length;
  get('callees-name').textContent = callees > 0 ? 'Calls'
    : tree.hidden[i] > 0 ? 'Switch off “Fold libraries” to see its calls' : 'No counted calls';
  get('callees').replaceChildren(...(callees === 0 ? [] : tables.callees(i, zoom)));
  get('spoken').textContent = spoken(i);
  reveal(i);
  draw();
}

function zoom(i) {
  painter.zoom = i;
  focus(i);
}

function nameParts(i) {
  const name = tree.name(i);
  const label = tree.label(i);
  const at = name.indexOf(label);
  const dot = label.lastIndexOf('.');
  return [
    element('small', {textContent: name.slice(0, at)}), element('wbr'),
    label.slice(0, dot + 1), element('wbr'), label.slice(dot + 1), element('wbr'),
    element('small', {textContent: name.slice(at + label.length)}),
  ];
}

function spoken(i) {
  const [now, before] = [tree.total[i], tree.totalBefore[i]];
  const numbers = tree.compared
    ? `${tables.perMessage(before)} before, ${tables.perMessage(now)} after, ${tree.change(i) === 'same' ? 'unchanged' : tree.change(i)}`
    : `${tables.perMessage(now)} ${data.nanoseconds ? 'of ' : ''}${data.unit} ${tables.each}, ${percent(now, tree.total[0])}`;
  const owner = tree.owner(i) ? `, ${tree.owner(i).name}` : '';
  const folded = tree.hidden[i] > 0 ? `, ${whole(tree.hidden[i])} folded` : '';
  return `${tree.name(i)}${owner}${folded}: ${numbers}`;
}

/** Switches between the folded and the full tree, and keeps the zoom and the focus. */
function show(view) {
  if (view !== tree) {
    const frames = view === foldedTree ? foldedTree.place : foldedTree.origin;
    tree = tables.tree = view;
    Object.assign(painter, {tree, zoom: frames[painter.zoom], focus: frames[painter.focus]});
    get('fold').setAttribute('aria-pressed', view === foldedTree);
    highlight();
    setWidths(painter.widths);
    focus(painter.focus);
  }
}

/* Keyboard */

/** The next frame in the same row, in one direction. */
function neighbour(i, step) {
  for (let other = i + step; other > painter.zoom && other < tree.end[painter.zoom]; other += step) {
    if (tree.depth[other] === tree.depth[i] && painter.weight[other] > 0) {
      return other;
    }
  }
  return i;
}

function widestCallee(i) {
  return tree.callees(i).reduce((widest, callee) =>
    painter.weight[callee] > (widest === i ? 0 : painter.weight[widest]) ? callee : widest, i);
}

const caller = i => Math.max(0, tree.caller[i]);

const keys = {
  ArrowUp: () => focus(painter.inverted ? caller(painter.focus) : widestCallee(painter.focus)),
  ArrowDown: () => focus(painter.inverted ? widestCallee(painter.focus) : caller(painter.focus)),
  ArrowLeft: () => focus(neighbour(painter.focus, -1)),
  ArrowRight: () => focus(neighbour(painter.focus, 1)),
  Home: () => focus(0),
  Enter: () => zoom(painter.focus),
  ' ': () => zoom(painter.focus),
  Escape: () => zoom(caller(painter.zoom)),
  n: nextMatch,
};

graph.addEventListener('keydown', event => {
  if (keys[event.key] && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    get('tip').hidden = true;
    keys[event.key]();
  }
});

document.addEventListener('keydown', event => {
  if (event.key === '/' && event.target !== get('search')) {
    event.preventDefault();
    get('search').focus();
  }
});

get('search').addEventListener('input', search);
get('search').addEventListener('keydown', event => {
  if (event.key === 'Enter') {
    nextMatch();
  } else if (event.key === 'Escape') {
    get('search').value = '';
    search();
    graph.focus();
  }
});

/* Mouse and fingers */

function frameAt(event) {
  const box = graph.getBoundingClientRect();
  return painter.at(event.clientX - box.left - graph.clientLeft, event.clientY - box.top - graph.clientTop + graph.scrollTop);
}

graph.addEventListener('click', event => {
  const i = frameAt(event);
  if (i >= 0) {
    zoom(i);
  }
});

graph.addEventListener('pointermove', event => {
  const i = event.pointerType === 'mouse' ? frameAt(event) : -1;
  const tip = get('tip');
  tip.hidden = i < 0;
  graph.style.cursor = i < 0 ? '' : 'pointer';
  if (i >= 0) {
    const owner = tree.owner(i) ? [element('p', {textContent: tree.owner(i).name})] : [];
    tip.replaceChildren(element('strong', {}, ...nameParts(i)), ...owner, element('table', {}, ...tables.frame(i)));
    const left = Math.min(event.clientX + 14, document.documentElement.clientWidth - tip.offsetWidth - 8);
    const below = event.clientY + 18;
    tip.style.left = Math.max(8, left) + 'px';
    tip.style.top = (below + tip.offsetHeight < innerHeight ? below : event.clientY - tip.offsetHeight - 12) + 'px';
  }
});

graph.addEventListener('pointerleave', () => {
  get('tip').hidden = true;
});

graph.addEventListener('scroll', draw);

/* Choices */

get('fold').addEventListener('click', () => {
  chosenTree = tree === fullTree ? foldedTree : fullTree;
  show(chosenTree);
  if (painter.focus === 0) {
    overview();
  }
});

get('invert').addEventListener('click', () => {
  painter.inverted = !painter.inverted;
  get('invert').setAttribute('aria-pressed', painter.inverted);
  draw();
  if (painter.focus === 0) {
    overview();
  } else {
    reveal(painter.focus);
  }
});

get('reset').addEventListener('click', () => {
  get('search').value = '';
  search();
  show(chosenTree);
  zoom(0);
  overview();
});

/** Offers what can be chosen, and hides a choice of one. */
function offer(id, choices, chosen) {
  const select = get(id).querySelector('select');
  select.replaceChildren(...choices.map(([value, label]) => element('option', {value, textContent: label})));
  get(id).hidden = choices.length < 2;
  select.addEventListener('change', () => chosen(select.value));
  chosen(select.value);
}

function setWidths(widths) {
  painter.layOut(widths);
  while (painter.weight[painter.zoom] === 0 && painter.zoom > 0) {
    painter.zoom = tree.caller[painter.zoom];
  }
  if (painter.weight[painter.focus] === 0) {
    focus(painter.zoom);
  }
  measure();
}

function setColouring(colouring) {
  painter.colouring = colouring;
  get('legend').replaceChildren(...legend(colouring));
  draw();
}

function legend(colouring) {
  const entry = (shade, mark, label, number, className = '') => element('li', {},
    element('span', {className: 'swatch ' + className, textContent: mark, style: `background-color: var(--${shade})`}),
    label, element('strong', {textContent: number}));
  if (colouring === 'change') {
    return Object.entries(CHANGES).map(([change, {mark, label}]) =>
      entry(change, mark, label, '', change === 'new' || change === 'gone' ? 'striped' : ''));
  }
  return colouring !== 'owner' ? [] : data.owners.flatMap(owner => {
    const costs = fullTree.self.filter((_, i) => fullTree.owner(i) === owner);
    const share = percent(costs.reduce((sum, cost) => sum + cost, 0), fullTree.total[0]);
    return costs.length === 0 ? [] : [entry(owner.shade, owner.letter, owner.name, share)];
  });
}

/* On paper all rows stand on one page, which is light. */

const onPaper = isPrinted => {
  document.documentElement.classList.toggle('paper', isPrinted);
  painter.restyle();
  if (isPrinted) {
    const width = Math.max(1040, Math.round(painter.height * 1.6));
    painter.paint(width, 0, painter.height, Math.min(2, 16000 / width));
  } else {
    measure();
  }
};

addEventListener('beforeprint', () => onPaper(true));
addEventListener('afterprint', () => onPaper(false));
addEventListener('resize', measure);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
  painter.restyle();
  draw();
});

/* Start */

function figures() {
  const figure = (name, text) => element('div', {}, element('dt', {textContent: name}), element('dd', {textContent: text}));
  const [now, before] = [tree.total[0], tree.totalBefore[0]];
  return tree.compared
    ? [figure(`${data.before}, ${tables.each}`, tables.perMessage(before)), figure(`${data.after}, ${tables.each}`, tables.perMessage(now)),
      figure('change', signed(tables.perMessage(now - before)) + (before === 0 ? '' : `, ${tables.change(now, before)}`))]
    : [figure(`${data.unit} ${tables.each}`, tables.perMessage(now)), ...data.jdk ? [figure('in total', tables.inAll(now))] : []];
}

/** Lists the user's methods, and then all others. */
function listMethods() {
  const list = (id, methods, heading) => {
    const rows = tables.methods(methods, searchFor);
    get(id).replaceChildren(...rows);
    get(id).parentElement.hidden = rows.length === 0;
    get(id + '-name').textContent = heading;
  };
  const [own, others, all] = tree.compared
    ? ['Your methods that changed most', 'Other methods that changed most', 'Methods that changed most']
    : ['Your most expensive methods', 'Other methods', 'Most expensive methods'];
  list('own-methods', fullTree.ownMethods(), own);
  list('other-methods', fullTree.otherMethods(), hasOwnCode ? others : all);
}

function noteOwnCode() {
  const note = textContent => get('notes').append(element('li', {textContent}));
  if (data.isOwnClass && !hasOwnCode) {
    note('None of your own code was found in this graph, so library frames are not folded.');
  } else if (data.ownIsGuessed) {
    note('Any class outside the JDK and well-known libraries is shown as your code.');
  }
}

get('figures').replaceChildren(...figures());
get('fold').hidden = !canFold;
listMethods();
noteOwnCode();
offer('widths', tree.compared ? ['both', 'change', 'before', 'after'].map(name => [name, WIDTHS[name].label]) : [['after', '']], setWidths);
offer('colouring', [tree.compared && ['change', 'change'], data.owners && ['owner', 'owner'], ['plain', 'class']].filter(Boolean), setColouring);
focus(0);
overview();

/* How long it took from the request to the first picture, which the tests report. */
let drawnAfterMs = 0;
requestAnimationFrame(() => {
  drawnAfterMs = performance.now();
});
