namespace Jarvis.Safety;

/// <summary>
/// The amount of a limited resource that an action takes. A plan shows one line for each resource, with the sum over
/// all of its guests and steps.
/// </summary>
/// <param name="Resource">Identifies the resource, such as a storage or the memory of a node.</param>
/// <param name="Bytes">The most that the action takes.</param>
public abstract record ResourceUse(string Resource, long Bytes)
{
    /// <summary>Describes what remains after <see cref="Bytes"/> are taken.</summary>
    public abstract PlanWarning Describe();
}
