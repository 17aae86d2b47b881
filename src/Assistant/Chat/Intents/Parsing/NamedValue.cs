namespace Jarvis.Assistant.Chat;

/// <summary>Words of a message that name something other than a cluster resource, such as an app or a camera.</summary>
/// <param name="At">The index of the first word.</param>
/// <param name="Length">The number of words.</param>
/// <param name="Placeholder">What stands for the words in the examples of a tool, such as <c>{camera}</c>.</param>
/// <param name="Value">The argument for a tool.</param>
internal sealed record NamedValue(int At, int Length, string Placeholder, string Value)
{
    public bool Covers(int position) => position >= At && position < At + Length;
}

/// <summary>The app that a message names.</summary>
/// <param name="Name">The app's name and its position.</param>
/// <param name="Host">The guest that holds the app, or null if several guests have an app of that name.</param>
internal sealed record AppMention(NamedValue Name, Mention? Host)
{
    /// <summary>Whether a fault of the app is one of its whole guest, which is all that a diagnosis looks at.</summary>
    public bool NeedsDiagnosis { get; init; }

    /// <summary>Whether the words more likely mean the guest, which has the same name.</summary>
    public bool IsGuestName { get; init; }

    /// <inheritdoc cref="Intent.ModelHint"/>
    public string? ModelHint { get; init; }
}
