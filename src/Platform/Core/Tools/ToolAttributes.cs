namespace Jarvis.Platform.Core;

/// <summary>Declares the title of a tool whose name is unclear or misleading.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class TitleAttribute(string text) : Attribute
{
    public string Text { get; } = text;
}

/// <summary>
/// Declares what a call does, in the imperative, for Activity and the chat: <c>back up {guest}[ to {storage}]</c>.
/// </summary>
/// <remarks>
/// The first template with all of its values is used. A part in square brackets is left out if one of its values is
/// missing. Viewers read these phrases, so a template that quotes free text, such as a command, a path or a URL, starts
/// with <c>{own}</c>, which limits it to the user who made the request. <c>ActionValues</c> lists the placeholders.
/// </remarks>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PhraseAttribute(params string[] templates) : Attribute
{
    public IReadOnlyList<string> Templates { get; } = templates;
}

/// <summary>Declares how a tool behaves, for the features that schedule it, wait for it or explain its effects.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class TraitsAttribute(ToolTraits traits) : Attribute
{
    public ToolTraits Traits { get; } = traits;
}

/// <summary>Declares where a tool is offered without a search. It grants nothing: the gate decides on every call.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class OfferedToAttribute(Audiences audiences) : Attribute
{
    public Audiences Audiences { get; } = audiences;
}

/// <summary>Declares that a call cannot be repeated, so that a recurring schedule warns about it.</summary>
/// <param name="reason">A clause that follows "Only the first run can succeed, because".</param>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class SucceedsOnceAttribute(string reason) : Attribute
{
    public string Reason { get; } = reason;
}

/// <summary>Declares the events that a call causes without naming its run, so that Activity shows them in its row.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class CausesEventsAttribute(params string[] types) : Attribute
{
    public IReadOnlyList<string> Types { get; } = types;
}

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
