namespace Jarvis.Safety;

/// <summary>Lists a value in <c>docs/reference/limits.md</c>. The unit comes from its type or its name.</summary>
/// <param name="description">What is counted or measured, in a user's words and without the value.</param>
[AttributeUsage(AttributeTargets.Field | AttributeTargets.Property)]
public sealed class LimitAttribute(string description) : Attribute
{
    public string Description { get; } = description;
}
