namespace Jarvis.Monitoring.Problems;

/// <summary>Declares a kind of alert that this class raises and clears. Each kind has exactly one such class.</summary>
/// <param name="name">The identifier. It is stored and is part of the API.</param>
/// <param name="title">Completes a sentence about the target: "has a failed backup".</param>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true, Inherited = false)]
internal sealed class AlertKindAttribute(string name, string title) : Attribute
{
    public string Name => name;

    public string Title => title;

    /// <summary>The message when an alert clears, with <c>{name}</c> for its target. The default quotes its summary.</summary>
    public string? Cleared { get; set; }

    /// <summary>Whether the problem matters for a guest that is intentionally off. Only a window that ends postpones it.</summary>
    public bool AppliesWhileOff { get; set; }
}
