using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>The answer to one or more reads.</summary>
/// <param name="Text">The whole answer in Markdown.</param>
/// <param name="Views">The parts of the text that the web UI shows with its own components.</param>
/// <param name="Rows">The resources that the answer lists, in order.</param>
internal sealed record ReadReply(string Text, IReadOnlyList<ResultView> Views, IReadOnlyList<AnswerRow> Rows);

/// <summary>Shows the result of any read as its tool declares it: a headline, and then tables, facts and lists.</summary>
internal sealed class ReadPresenter(IReadOnlyList<ClusterView> clusters, DateTimeOffset now)
{
    private const string NoResults = "No results.";
    private const string Unknown = "unknown, because not everything could be read.";
    private const int MaxTextLength = 1_500;
    private const int MaxLabelLength = 80;

    private readonly ResultTemplates _templates = new(new ResultValueFormatter(clusters, now));

    /// <summary>The answers must be in the order of the calls. The calls of one tool share one view.</summary>
    public ReadReply Present(IReadOnlyList<ToolCallRequest> calls, IReadOnlyList<ToolAnswer> answers)
    {
        var results = calls
            .Zip(answers, (call, answer) => (Call: call, Answer: answer))
            .Where(read => HasResult(read.Answer))
            .GroupBy(
                read => read.Answer.Tool,
                read => ResultNode.Create(read.Answer.Result!.Value, read.Answer.ResultType, read.Call.Arguments)
            )
            .Select(tool => (Tool: tool.Key, Nodes: tool.ToList()))
            .ToList();
        var views = results.ConvertAll(result => CreateView(result.Tool, result.Nodes));
        var others = answers.Where(answer => !HasResult(answer)).Select(DescribeOther).Distinct(StringComparer.Ordinal);
        var rows = results switch
        {
            [("get_snapshots", [var snapshots])] when _templates.Fill("{@guest}", snapshots)?.Resource is { } guest =>
                AnswerRowFinder.FindSnapshots(snapshots, guest),
            [("get_recent_tasks", [var tasks])] => AnswerRowFinder.FindTasks(tasks),
            _ => AnswerRowFinder.FindResources(views, clusters),
        };
        var text = string.Join("\n\n", views.Select(view => view.Text).Concat(others));
        return new(text, views, [.. rows.Take(ResultSectionBuilder.MaxRows)]);
    }

    /// <summary>Describes each row that has an ID, so that a user can choose one for a change.</summary>
    public IEnumerable<(JsonElement Id, string Label, string Text)> DescribeRows(ToolAnswer answer) =>
        from table in ToolFacts
            .Get(answer.Tool)
            .Sections.OfType<ShowTableAttribute>()
            .Where(t => t.Path.StartsWith("items", StringComparison.Ordinal))
            .Take(1)
        from row in ResultNode.Create(answer.Result!.Value, answer.ResultType, []).GetChildren("items")
        where row.Json.ReadElement("id") is not null
        let cells = table.Templates.Select(column => _templates.Fill(ResultColumn.Parse(column).Template, row)?.Text)
        let label = ShortText.Truncate(cells.FirstOrDefault(text => text is not null) ?? "", MaxLabelLength)
        select (row.Json.GetProperty("id"), label, string.Join(' ', cells));

    /// <summary>Describes an answer that has no result to show.</summary>
    public static string DescribeOther(ToolAnswer answer) =>
        answer switch
        {
            { Status: ToolStatus.Refused } => $"I was not allowed to look that up: {answer.Text}",
            { Status: ToolStatus.AwaitingApproval } => "The lookup needs your approval.",
            { Status: ToolStatus.Running } => "The lookup is still running.",
            { Status: not ToolStatus.Completed } => $"The lookup failed: {answer.Text}",
            { Text: ['{' or '[', ..], ContinuationHandle: not null } =>
                "The result is too large to show. Name a guest, a node or a shorter period.",
            { Text: { Length: > 0 } text } => PlainText.Shown(text.ReplaceLineEndings(" "), MaxTextLength),
            _ => NoResults,
        };

    private static bool HasResult(ToolAnswer answer) =>
        answer is { Status: ToolStatus.Completed, Result.ValueKind: JsonValueKind.Object or JsonValueKind.Array };

    /// <summary>Returns the argument in which the calls differ most. Rows name their cluster in any case.</summary>
    private static string? FindSubject(List<ResultNode> results) =>
        (
            from name in results.SelectMany(result => result.Arguments.Json.EnumerateObject(), (_, entry) => entry.Name)
            let count = results.DistinctBy(result => result.Arguments.Json.ReadString(name)).Count()
            where name is not "cluster" && count > 1
            orderby count descending
            select name
        ).FirstOrDefault();

    private ResultView CreateView(string tool, List<ResultNode> roots)
    {
        var facts = ToolFacts.Get(tool);
        var declared = facts.Sections;
        var placesUnread = declared.Any(section => section.Path == ResultSectionBuilder.UnreadSources.Path);
        var unread = BuildSections(roots, ResultSectionBuilder.UnreadSources);
        List<ResultSection> sections = placesUnread ? [] : [.. unread];
        string headline;
        if (roots.TrueForAll(root => GuestTableReader.IsTable(root.Json)))
        {
            var guests = roots.SelectMany(GuestTableReader.Split).ToList();
            var builder = new ResultSectionBuilder(_templates, clusters, guests, "guest");
            var summary = roots is [var table] ? _templates.Fill(facts.Headline?.ManyGuests ?? "", table) : null;
            headline = $"{DescribeGuestTables(tool, roots, guests)} {summary?.Text}".TrimEnd();
            sections.AddRange(ListUnreadGuests(roots));
            sections.AddRange(
                declared
                    .Prepend(ResultSectionBuilder.UnreadSources)
                    .Where(section => !section.IsDetail)
                    .SelectMany(builder.Build)
            );
        }
        else
        {
            var each = facts.Headline?.Each ?? ResultSectionAttribute.Self;
            var results = roots.SelectMany(root => ResultPath.Select(root, each).Nodes).ToList();
            var subject = FindSubject(roots);
            var lines = results.ConvertAll(result => FillHeadline(tool, result, subject));
            var texts = lines.Select(line => line.Text).Distinct(StringComparer.Ordinal);
            var empty = unread.Count > 0 ? $"{ToolTitles.DescribeAsChoice(tool)}: {Unknown}" : facts.Headline?.Empty;
            headline = string.Join('\n', texts.DefaultIfEmpty(empty ?? NoResults));
            var builder = new ResultSectionBuilder(_templates, clusters, results, subject)
            {
                Headline = headline,
                HeadlineTemplate = lines is [var only] ? only.Template : "",
            };
            sections.AddRange(declared.SelectMany(builder.Build));
        }

        return new(headline, sections, ResultMarkdown.Write(headline, sections));
    }

    private (string Template, string Text) FillHeadline(string tool, ResultNode result, string? subject)
    {
        var title = ToolTitles.DescribeAsChoice(tool);
        var declared = ToolFacts.Get(tool).Headline?.Templates ?? [];
        // An empty list proves nothing about a source that was not read.
        var ignoresUnread = result.Member.Find("items") is not null && !declared.Any(line => line.Mentions("unread"));
        var (template, text) = (
            ignoresUnread ? declared.Prepend($"{{?unread}}{{?!items}}{title}: {Unknown}") : declared
        )
            .Select(candidate => (Template: candidate, _templates.Fill(candidate, result)?.Text))
            .FirstOrDefault(line => line.Text is not null, ("", null));
        text ??= $"{title}:";
        var owner = subject is "node" or "guest" ? _templates.Fill($"{{@{subject}}}", result)?.Text : null;
        text = owner is null || text.Mentions(owner) ? text : $"{owner}: {text}";
        var cluster = clusters.Count > 1 ? ClusterNames.Find(clusters, result.Cluster) : null;
        var needsCluster = cluster is not null && !template.Contains("{cluster}", StringComparison.Ordinal);
        return (template, needsCluster ? $"In {cluster}: {text}" : text);
    }

    private static string DescribeGuestTables(string tool, List<ResultNode> tables, List<ResultNode> guests)
    {
        var failed = tables.Sum(table => table.Json.ReadRows().Count(GuestTableReader.IsFailure));
        var count = tables.Sum(table => (int)table.Json.ReadNumber("guestsRead")!.Value) - failed;
        var read = DisplayFormat.Pluralize(count, "guest");
        var title = ToolTitles.DescribeAsChoice(tool);
        var lists = guests.ConvertAll(guest => guest.Json.ReadRows().Count).FindAll(items => items > 0);
        return (tables[0].Member.Find("items"), lists.Count) switch
        {
            (_, 0) when count == 0 && failed > 0 => $"{title}: {Unknown}",
            (null, _) => $"{title} for {read}:",
            (_, 0) => $"{title}: none in {read}.",
            _ => $"{title}: {lists.Sum()}, in {lists.Count} of {read}.",
        };
    }

    private IEnumerable<ResultSection> ListUnreadGuests(List<ResultNode> tables)
    {
        var failures = tables
            .SelectMany(table => table.GetChildren("items"))
            .Where(row => GuestTableReader.IsFailure(row.Json))
            .ToList();
        const string self = ResultSectionAttribute.Self;
        var rest = new ShowWarningAttribute(self, "Not read: {notShown#more guest}. Name a node, a tag or a pool.");
        var failed = new ShowWarningAttribute(self, "Could not read {vmid}: {error:sentence}");
        return BuildSections(failures, failed).Concat(BuildSections(tables, rest));
    }

    private List<ResultSection> BuildSections(List<ResultNode> results, ResultSectionAttribute declared) =>
        [.. new ResultSectionBuilder(_templates, clusters, results, null).Build(declared)];
}
