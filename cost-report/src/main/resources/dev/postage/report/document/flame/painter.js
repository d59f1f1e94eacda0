/* Draws the part of the graph that can be seen. */

const WIDTHS = {
  both: {label: 'both', own: (tree, i) => Math.max(Math.abs(tree.self[i]), Math.abs(tree.selfBefore[i]))},
  change: {label: 'change', own: (tree, i) => Math.abs(tree.self[i] - tree.selfBefore[i])},
  before: {label: 'before', own: (tree, i) => Math.abs(tree.selfBefore[i])},
  after: {label: 'after', own: (tree, i) => Math.abs(tree.self[i])},
};

const CHANGES = {
  new: {mark: '+', label: 'new'},
  grown: {mark: '▲', label: 'grown'},
  same: {mark: '', label: 'unchanged'},
  shrunk: {mark: '▼', label: 'shrunk'},
  gone: {mark: '×', label: 'gone'},
};

class Painter {
  constructor(tree, canvas) {
    Object.assign(this, {tree, canvas, zoom: 0, focus: 0, inverted: false, found: null, colouring: 'plain'});
    this.pen = canvas.getContext('2d');
    this.textWidths = new Map();
    this.layOut('after');
    this.restyle();
  }

  /** Gives each frame its width and its place. */
  layOut(widths) {
    const {tree} = this;
    this.widths = widths;
    this.weight = tree.sums(i => WIDTHS[widths].own(tree, i));
    this.start = new Float64Array(tree.size);
    const next = new Float64Array(tree.size);
    for (let i = 1; i < tree.size; i++) {
      const caller = tree.caller[i];
      this.start[i] = next[i] = next[caller];
      next[caller] += this.weight[i];
    }
    this.rows = 1;
    for (let i = 0; i < tree.size; i++) {
      if (this.weight[i] > 0 && tree.depth[i] >= this.rows) {
        this.rows = tree.depth[i] + 1;
      }
    }
  }

  /** Reads colours and sizes from the style sheet. */
  restyle() {
    const style = getComputedStyle(this.canvas);
    this.colour = name => style.getPropertyValue('--' + name).trim();
    this.shades = new Map();
    this.row = parseInt(this.colour('row'), 10);
    this.font = `${style.fontSize} ${style.fontFamily}`;
    this.textWidths.clear();
  }

  shade(name) {
    if (!this.shades.has(name)) {
      this.shades.set(name, this.colour(name));
    }
    return this.shades.get(name);
  }

  /** The height of all rows. */
  get height() {
    return this.rows * this.row;
  }

  top(i) {
    const {depth} = this.tree;
    return (this.inverted ? depth[i] : this.rows - 1 - depth[i]) * this.row;
  }

  /** Left edge and width of a frame; those that called the one that is zoomed to are as wide as the graph. */
  span(i) {
    if (this.tree.isAbove(i, this.zoom)) {
      return [0, this.width];
    }
    const scale = this.width / this.weight[this.zoom];
    return [(this.start[i] - this.start[this.zoom]) * scale, this.weight[i] * scale];
  }

  /** Draws what stands between two heights, with as many dots to a pixel. */
  paint(width, from, height, density) {
    const {canvas, pen, tree} = this;
    this.width = width;
    canvas.width = Math.round(width * density);
    canvas.height = Math.round(height * density);
    canvas.style.width = width + 'px';
    canvas.style.height = height + 'px';
    pen.setTransform(density, 0, 0, density, 0, -from * density);
    pen.textBaseline = 'middle';
    const isVisible = i => this.top(i) + this.row > from && this.top(i) < from + height;
    for (let i = tree.caller[this.zoom]; i >= 0; i = tree.caller[i]) {
      isVisible(i) && this.frame(i);
    }
    const narrowest = 0.4 * this.weight[this.zoom] / width;
    for (let i = this.zoom; i < tree.end[this.zoom];) {
      if (this.weight[i] < narrowest || this.weight[i] === 0) {
        i = tree.end[i];
      } else {
        isVisible(i) && this.frame(i);
        i++;
      }
    }
    this.ring();
  }

  frame(i) {
    const {pen, row} = this;
    const [left, width] = this.span(i);
    const top = this.top(i);
    const gap = width > 3 ? 1 : 0;
    const {fill, mark, striped} = this.look(i);
    const isFound = this.found && this.found.matches[i];
    pen.globalAlpha = this.found && !isFound ? 0.3 : i < this.zoom ? 0.6 : 1;
    pen.fillStyle = this.shade(isFound ? 'match' : fill);
    pen.fillRect(left, top, Math.max(width - gap, 0.5), row - 1);
    if (striped && !isFound && width > 3) {
      this.stripes(left, top, width - gap);
    }
    pen.globalAlpha = this.found && !isFound ? 0.75 : 1;
    if (width > 24) {
      this.write(i, mark, left + 5, top, width - 10, isFound);
    }
  }

  /** Colour and mark of a frame. */
  look(i) {
    const {tree} = this;
    if (this.colouring === 'change') {
      const change = tree.change(i);
      return {fill: change, mark: CHANGES[change].mark, striped: change === 'new' || change === 'gone'};
    }
    const owner = tree.owner(i);
    if (i === 0 || this.colouring === 'owner') {
      return owner ? {fill: owner.shade, mark: owner.letter} : {fill: 'same', mark: ''};
    }
    return {fill: 'plain-' + tree.data.classOfMethod[tree.method[i]] % 4, mark: ''};
  }

  stripes(left, top, width) {
    const {pen, row} = this;
    pen.save();
    pen.beginPath();
    pen.rect(left, top, width, row - 1);
    pen.clip();
    pen.strokeStyle = this.shade('stripe');
    pen.lineWidth = 1.5;
    pen.beginPath();
    for (let x = Math.floor((left - row) / 7) * 7; x < left + width; x += 7) {
      pen.moveTo(x, top + row);
      pen.lineTo(x + row, top);
    }
    pen.stroke();
    pen.restore();
  }

  write(i, mark, left, top, width, isFound) {
    const {pen, row, tree} = this;
    const name = (mark && mark + ' ') + tree.label(i);
    const full = tree.hidden[i] > 0 ? `${name} (+${whole(tree.hidden[i])} folded)` : name;
    pen.font = (tree.isOwn(i) ? 'bold ' : '') + this.font;
    // a narrow frame drops the mark and the class before any of the method's name
    const method = tree.label(i).includes(' ') ? name : tree.label(i).split('.').pop();
    const text = [full, name].find(each => this.textWidth(each) <= width) ?? this.fitting(method, width);
    pen.fillStyle = this.shade(isFound ? 'match-ink' : 'ink');
    pen.fillText(text, left, top + row / 2);
  }

  /** As much of a text as there is room for. */
  fitting(text, width) {
    if (this.textWidth(text) <= width) {
      return text;
    }
    let length = Math.floor(text.length * width / this.textWidth(text));
    while (length > 2 && this.pen.measureText(text.slice(0, length) + '…').width > width) {
      length--;
    }
    return length > 2 ? text.slice(0, length) + '…' : '';
  }

  textWidth(text) {
    if (!this.textWidths.has(text)) {
      this.textWidths.set(text, this.pen.measureText(text).width);
    }
    return this.textWidths.get(text);
  }

  /** Shows which frame has the focus. */
  ring() {
    const {pen, row} = this;
    const [left, width] = this.span(this.focus);
    pen.globalAlpha = 1;
    pen.lineWidth = 2;
    pen.strokeStyle = this.shade('focus');
    pen.strokeRect(left + 1, this.top(this.focus) + 1, Math.max(width - 3, 2), row - 3);
  }

  /** The last frame through which three quarters of all goes: above it the graph begins to branch. */
  trunk() {
    const {tree, weight} = this;
    let i = 0;
    for (let callee = 1; callee < tree.end[i];) {
      if (weight[callee] * 4 >= weight[0] * 3) {
        i = callee++;
      } else {
        callee = tree.end[callee];
      }
    }
    return i;
  }

  /** The own frame that is widest with its library calls; 0 if there is none. */
  widestOwn() {
    const {tree} = this;
    const widths = new Float64Array(tree.size);
    tree.nearestOwn().forEach((own, i) => {
      widths[own] += own > 0 ? WIDTHS[this.widths].own(tree, i) : 0;
    });
    return widths.reduce((widest, width, i) => width > widths[widest] ? i : widest, 0);
  }

  /** The frame at a place, or -1. */
  at(x, y) {
    const {tree} = this;
    const row = Math.floor(y / this.row);
    const depth = this.inverted ? row : this.rows - 1 - row;
    let i = this.zoom;
    if (depth <= tree.depth[i]) {
      while (tree.depth[i] > depth && i > 0) {
        i = tree.caller[i];
      }
      return depth < 0 ? -1 : i;
    }
    while (i >= 0 && tree.depth[i] < depth) {
      i = tree.callees(i).find(callee => {
        const [left, width] = this.span(callee);
        return width > 0 && left <= x && x < left + width;
      }) ?? -1;
    }
    return i;
  }
}
