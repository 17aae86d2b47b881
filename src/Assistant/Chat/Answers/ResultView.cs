using System.Text.Json.Serialization;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>The result of a read, ready to be shown. All of its text is plain, and may be untrusted.</summary>
/// <param name="Headline">One line for each call.</param>
/// <param name="Sections">The parts below the headline.</param>
/// <param name="Text">The same in Markdown. It is a part of the answer's text, which the view replaces.</param>
public sealed record ResultView(string Headline, IReadOnlyList<ResultSection> Sections, string Text)
{
    /// <summary>The shorter form of <see cref="Text"/> for a listener. It is not stored.</summary>
    internal string? SpokenText { get; init; }
}

/// <summary>A part of a result.</summary>
/// <param name="Kind">How the rows are shown.</param>
/// <param name="Title">Null if the headline says what the rows are.</param>
/// <param name="Columns">The labels of a table or of facts. Other sections have none, and one cell in each row.</param>
/// <param name="Rows">At least one row.</param>
/// <param name="NotShown">The number of further rows.</param>
/// <param name="IsDetail">Whether the section is collapsed at first.</param>
public sealed record ResultSection(
    ResultSectionKind Kind,
    string? Title,
    IReadOnlyList<string> Columns,
    IReadOnlyList<ResultRow> Rows,
    int NotShown,
    bool IsDetail
)
{
    /// <inheritdoc cref="ResultSectionAttribute.IsSpoken"/>
    internal bool IsSpoken { get; init; } = true;
}

public sealed record ResultRow(IReadOnlyList<ResultCell> Cells);

/// <summary>A value with its unit. The text is empty if there is no value.</summary>
public sealed record ResultCell(string Text)
{
    /// <summary>The guest, node or storage that the text names.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ResultResource? Resource { get; init; }

    /// <summary>The path of a page of the dashboard.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Link { get; init; }

    /// <summary>The used share of a capacity, from 0 to 1.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Usage { get; init; }

    /// <summary>The state in lower case, if the value is one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Status { get; init; }

    /// <summary>The time that the text gives relative to the answer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? At { get; init; }
}

/// <summary>A resource of a cluster. The target has the form <c>guest/100</c>.</summary>
public sealed record ResultResource(string Cluster, string Target);
