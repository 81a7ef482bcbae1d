# nothing for this node
