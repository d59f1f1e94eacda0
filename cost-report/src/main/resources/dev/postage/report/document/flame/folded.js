/*
 * A tree in which each run of library frames is folded into its first frame. That frame gets the cost of the whole run,
 * and becomes the caller of any own code that the run calls back, so no total changes.
 *
 * `place` maps each frame of the full tree to the frame here that has its cost. `origin` maps back, to the largest of
 * the frames that were merged. `hidden` is the number of frames that are folded into each one.
 */
class FoldedTree extends Tree {
  constructor(full) {
    const {nodes, isFolded} = FoldedTree.#merge(full);
    const order = FoldedTree.#depthFirst(nodes[0]);
    const column = value => order.slice(1).map(value);
    super({
      ...full.data,
      method: column(node => full.method[node.origin]),
      up: column((node, previous) => order[previous].depth + 1 - node.depth),
      self: column(node => node.self),
      ...(full.compared && {selfBefore: column(node => node.selfBefore)}),
    });
    this.isFolded = isFolded;
    this.place = Int32Array.from(nodes, node => node.index);
    this.origin = Int32Array.from(order, node => node.origin);
    this.hidden = Int32Array.from(order, node => node.hidden);
  }

  /** Finds a node for each frame. Calls of the same method from anywhere in a run share one. */
  static #merge(full) {
    const create = (origin, depth) => ({origin, depth, self: 0, selfBefore: 0, hidden: 0, callees: new Map()});
    const nodes = [create(0, 0)];
    const isFolded = new Uint8Array(full.size);
    for (let i = 1; i < full.size; i++) {
      const caller = nodes[full.caller[i]];
      let node = caller;
      if (full.isLibrary(caller.origin) && !full.isOwn(i) && full.maker(i) === i) {
        isFolded[i] = 1;
        node.hidden++;
      } else {
        node = caller.callees.get(full.method[i]) ?? create(i, caller.depth + 1);
        node.origin = full.total[i] > full.total[node.origin] ? i : node.origin;
        caller.callees.set(full.method[i], node);
      }
      node.self += full.self[i];
      node.selfBefore += full.selfBefore[i];
      nodes.push(node);
    }
    return {nodes, isFolded};
  }

  /** Numbers the nodes, with callees in the order of their names. */
  static #depthFirst(root) {
    const order = [];
    for (const stack = [root]; stack.length > 0;) {
      const node = stack.pop();
      node.index = order.push(node) - 1;
      [...node.callees].sort(([one], [other]) => other - one).forEach(([, callee]) => stack.push(callee));
    }
    return order;
  }
}
