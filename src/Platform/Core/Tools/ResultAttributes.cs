namespace Jarvis.Platform.Core;

/// <summary>
/// Declares the first sentence of a read's answer in the chat: <c>{node} has {items#disk}[, {failed} failed].</c>
/// </summary>
/// <remarks>
/// The first template with all of its values is used. <c>docs/development/extending.md</c> lists the placeholders. Only
/// the declared <see cref="ResultSectionAttribute">sections</see> are shown below the headline.
/// </remarks>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class HeadlineAttribute(params string[] templates) : Attribute
{
    public IReadOnlyList<string> Templates { get; } = templates;

    /// <summary>The path of a list whose items are shown as separate results, such as one for each cluster.</summary>
    public string? Each { get; set; }

    /// <summary>The headline if the list of <see cref="Each"/> is empty.</summary>
    public string? Empty { get; set; }

    /// <summary>A sentence after the headline of a read of many guests. Its <c>items</c> are the rows of all guests.</summary>
    public string? ManyGuests { get; set; }
}

/// <summary>How a part of a result is shown.</summary>
public enum ResultSectionKind
{
    Table,

    /// <summary>One row, shown as pairs of label and value.</summary>
    Facts,
    List,
    Text,

    /// <summary>Says what is missing from the result, or wrong in it.</summary>
    Warning,

    /// <summary>Preformatted lines.</summary>
    Log,
    Markdown,
}

/// <summary>Declares a part of a read's answer. Parts are shown in the order of their declarations, unless they are empty.</summary>
internal abstract class ResultSectionAttribute(ResultSectionKind kind, string path, string[] templates) : Attribute
{
    /// <summary>The path of the result itself, or of the current item of a list.</summary>
    public const string Self = ".";

    public ResultSectionKind Kind { get; } = kind;

    /// <summary>The path of the rows.</summary>
    public string Path { get; } = path;

    /// <summary>The columns of a table or of facts. Other sections have one template, which is filled in for each row.</summary>
    public IReadOnlyList<string> Templates { get; } = [.. templates.SelectMany(text => text.Split(" | "))];

    public string? Title { get; set; }

    /// <summary>Whether the section is shown under Details.</summary>
    public bool IsDetail { get; set; }

    /// <summary>False for background that a listener would only have to wait through.</summary>
    public bool IsSpoken { get; set; } = true;
}

/// <summary>Shows a list as a table. Each column is a path, or <c>Label: template</c>, and <c> | </c> separates them.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class ShowTableAttribute(string path, params string[] columns)
    : ResultSectionAttribute(ResultSectionKind.Table, path, columns)
{
    /// <summary>Whether the first column links to the problem that has the row's <c>id</c>.</summary>
    public bool LinksToProblem { get; set; }
}

/// <summary>Shows fields of the result, declared like the columns of a table. Several results become a table.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class ShowFactsAttribute(params string[] columns)
    : ResultSectionAttribute(ResultSectionKind.Facts, Self, columns);

/// <summary>Shows one line for each item of a list.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class ShowListAttribute(string path, string template = "{.}")
    : ResultSectionAttribute(ResultSectionKind.List, path, [template]);

/// <summary>Shows a paragraph.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class ShowTextAttribute(string template)
    : ResultSectionAttribute(ResultSectionKind.Text, Self, [template]);

/// <summary>Shows a warning for each item at the path. The list <c>unread</c> needs no declaration.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class ShowWarningAttribute(string path, string template = "{.}")
    : ResultSectionAttribute(ResultSectionKind.Warning, path, [template]);

/// <summary>Shows the start of a text, or the end of a list of lines, as it is.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class ShowLogAttribute(string path) : ResultSectionAttribute(ResultSectionKind.Log, path, []);

/// <summary>Shows a field that holds Markdown. The tool must escape any untrusted text in it.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class ShowMarkdownAttribute(string path) : ResultSectionAttribute(ResultSectionKind.Markdown, path, []);
