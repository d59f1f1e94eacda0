/* Tables beside the graph, which say in numbers what it shows. */

const element = (name, properties = {}, ...children) => {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
};

class Tables {
  constructor(tree) {
    this.tree = tree;
    this.messages = tree.data.messages;
    // another tool's profile names no JDK, and has only totals
    this.each = tree.data.jdk ? 'per message' : 'in total';
  }

  title() {
    return this.tree.data.jdk ? 'Per message' : 'Count';
  }

  perMessage(number) {
    return this.tree.data.nanoseconds ? duration(number / this.messages) : ratio(number, this.messages);
  }

  inAll(number) {
    return this.tree.data.nanoseconds ? duration(number) : whole(number);
  }

  /** Cells for a number: before, after and change of a comparison, else per message, in all and its share. */
  cells(now, before) {
    const {tree} = this;
    const texts = tree.compared
      ? [this.perMessage(before), this.perMessage(now), signed(this.perMessage(now - before)), this.growth(now, before)]
      : [this.perMessage(now), this.inAll(now), percent(now, tree.total[0])];
    return texts.map(text => element('td', {textContent: text}));
  }

  growth(now, before) {
    return before === 0 ? now === 0 ? '' : 'new' : now === 0 ? 'gone' : this.change(now, before);
  }

  /** In per cent of a number that is not 0. An estimate of time gets two significant digits. */
  change(now, before) {
    return signed(this.tree.data.nanoseconds
      ? whole(Math.round(Number(((now - before) * 100 / Math.abs(before)).toPrecision(2)))) + ' %'
      : percent(now - before, before));
  }

  head(...first) {
    const columns = this.tree.compared ? ['Before', 'After', 'Change', ''] : [this.title(), 'Total', 'Share'];
    const row = element('tr', {}, ...[...first, ...columns].map(text =>
      element(text ? 'th' : 'td', {scope: 'col', textContent: text})));
    return element('thead', {}, row);
  }

  row(name, now, before) {
    return element('tr', {}, element('th', {scope: 'row'}, name), ...this.cells(now, before));
  }

  /** What a frame cost with what it called, and itself. */
  frame(i) {
    const {tree} = this;
    const [now, before] = [tree.total[i], tree.totalBefore[i]];
    const exact = element('tr', {}, ...['Total', this.inAll(before), this.inAll(now), signed(this.inAll(now - before)), ''].map((text, column) =>
      element(column === 0 ? 'th' : 'td', {scope: 'row', textContent: text})));
    return [this.head(tree.compared ? this.title() : ''), element('tbody', {},
      this.row('Including callees', now, before),
      this.row(tree.hidden[i] > 0 ? 'Self and folded' : 'Self', tree.self[i], tree.selfBefore[i]),
      ...(tree.compared ? [exact] : []))];
  }

  /** What a frame called, the costliest first; a click goes there. */
  callees(i, go) {
    const {tree} = this;
    const size = callee => tree.compared ? tree.changed[callee] : Math.abs(tree.total[callee]);
    const callees = tree.callees(i).filter(callee => tree.total[callee] !== 0 || tree.totalBefore[callee] !== 0);
    callees.sort((one, other) => size(other) - size(one) || one - other);
    return this.list('Method', callees, callee => this.row(
      this.link(tree.label(callee), tree.name(callee), () => go(callee)), tree.total[callee], tree.totalBefore[callee]));
  }

  /** The methods that cost most, or that changed most; a click searches for one. */
  methods(all, search) {
    const {tree} = this;
    const size = method => Math.abs(method.self - method.selfBefore);
    const methods = all.filter(method => size(method) > 0);
    methods.sort((one, other) => size(other) - size(one) || one.method - other.method);
    return methods.length === 0 ? [] : this.list('Method', methods, ({method, self, selfBefore}) => this.row(
      this.link(tree.labels[method], tree.names[method], () => search(tree.names[method])), self, selfBefore));
  }

  link(text, title, action) {
    return element('button', {type: 'button', className: 'link', textContent: text, title, onclick: action});
  }

  /** Ten rows, and the others when they are asked for. */
  list(name, items, row) {
    const body = element('tbody', {}, ...items.slice(0, 10).map(row));
    if (items.length > 10) {
      const more = element('button', {type: 'button', textContent: `Show ${whole(Math.min(items.length, 500) - 10)} more`});
      const last = element('tr', {className: 'more'}, element('td', {colSpan: 5}, more));
      more.onclick = () => {
        last.replaceWith(...items.slice(10, 500).map(row));
        body.rows[10].querySelector('button').focus();
      };
      body.append(last);
    }
    return [this.head(this.tree.compared ? `${name}, ${this.each}` : name), body];
  }
}
