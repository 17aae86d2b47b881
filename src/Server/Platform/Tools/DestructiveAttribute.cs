namespace Jarvis.Server.Platform.Tools;

/// <summary>
/// Declares that a tool deletes or discards data, so that the button that approves it is red. A tool that removes one of
/// its targets needs no declaration.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class DestructiveAttribute : Attribute
{
    /// <summary>Limits the declaration to calls in which this argument has one of the <see cref="Values"/>.</summary>
    public string? Argument { get; set; }

    public string[] Values { get; set; } = [];
}
