namespace Jarvis.Safety;

/// <summary>
/// The risk of a call. Green is read-only, Yellow is not destructive, Orange gives control over a host, Red interrupts
/// or changes a guest, and Black is never allowed.
/// </summary>
public enum Tier
{
    Green,
    Yellow,
    Orange,
    Red,
    Black,
}

/// <summary>The permissions of a user, or of a caller acting for one. Each role includes the roles before it.</summary>
public enum Role
{
    Viewer,
    Operator,
    Admin,
}

/// <summary>The kind of target that a parameter identifies.</summary>
public enum Kind
{
    Guest,
    Node,
    Service,
    Storage,
    Volume,
    Path,
    Entity,
}

/// <summary>
/// The effect of a call on a target, from least to most severe. <see cref="Interrupts"/> and above also apply to the
/// target's dependents, such as a node's guests.
/// </summary>
public enum Effect
{
    Reads,
    Adds,
    Changes,
    Interrupts,
    Removes,
}
