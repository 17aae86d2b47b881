namespace Jarvis.Safety;

/// <summary>
/// Declares how users ask for a tool, so that a search finds it. <c>{guest}</c>, <c>{node}</c>, <c>{storage}</c>,
/// <c>{app}</c>, <c>{camera}</c>, <c>{device}</c>, <c>{name}</c>, <c>{number}</c>, <c>{clock}</c> and <c>{address}</c>
/// stand for the values in a message. Examples have no effect on authorization.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ExamplesAttribute(params string[] phrases) : Attribute
{
    public IReadOnlyList<string> Phrases { get; } = phrases;
}
