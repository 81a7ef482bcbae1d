machnie: {type: worker}
