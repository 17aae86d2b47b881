using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>Matches questions about alerts, events and the past state of a cluster.</summary>
internal sealed class EventMatcher(QueryContext context)
{
    private static readonly string[] PastTenseWords = WordLists.Get("past-tense-words");
    private static readonly string[] PastProblemWords = WordLists.Get("past-problem-words");
    private static readonly string[] EventWords = WordLists.Get("event-words");
    private static readonly string[] EventPhrases = WordLists.Get("event-phrases");
    private static readonly string[] CauseWords = WordLists.Get("cause-words");

    /// <summary>
    /// Matches questions about current problems. Past problems are looked up in the event log instead.
    /// </summary>
    public Intent.ToolCalls? MatchAlerts()
    {
        if (
            (
                context.Input.HasAny("alert", "alerts", "alarm", "alarms", "incident", "incidents")
                || context.Input.HasAny("warning", "warnings", "critical")
                    && (
                        context.Input.HasAny("active", "open", "current", "currently", "moment")
                        || context.Input.Text.Contains("right now", StringComparison.OrdinalIgnoreCase)
                    )
            )
            && (context.Guest ?? context.Node) is null
            && QuantityParser.ParsePeriodStart(context.Input, context.Now) is null
            && QuantityParser.ParsePeriodEnd(context.Input, context.Now) is null
            && !context.Input.HasAny(PastTenseWords)
        )
        {
            return QueryContext.BuildRead(
                context.Input.HasAny("incident", "incidents") ? "get_incidents" : "get_alerts",
                Topic.ActiveProblems,
                null,
                []
            );
        }

        return null;
    }

    public Intent.ToolCalls? MatchEvents()
    {
        var problems =
            context.Input.HasAny(PastProblemWords)
            || (context.Guest ?? context.Node) is null && context.Input.HasAny("crash", "crashed", "crashes", "died");
        if (!problems && !context.Input.HasAny(EventWords) && !context.Input.HasPhrase(EventPhrases))
        {
            return null;
        }

        var arguments = new JsonObject();
        if (problems || context.Input.HasAny("critical") || context.Input.HasPhrase("went wrong"))
        {
            arguments["at_least"] = ParseMinSeverity();
        }

        if (context.Input.HasPhrase("did you", "have you"))
        {
            arguments["source"] = "assistant";
        }
        else if (context.Input.HasPhrase("what did i", "what have i") && !context.Input.HasAny("miss", "missed"))
        {
            arguments["source"] = "user";
        }

        return BuildEventQuery(arguments, problems ? Topic.PastProblems : Topic.Events);
    }

    /// <summary>Matches questions about who or what caused a change, which the event log answers.</summary>
    public Intent.ToolCalls? MatchCause() =>
        (context.Guest ?? context.Node) is not null
        && !context.Input.StartsWithAny("how much", "how many cores", "how many cpus")
        && !context.Input.HasAny("leave")
        && (
            Vocabulary.FindAction(context.Input.Words) is not null
            || context.Input.HasAny("crash", "crashed", "died")
            || context.Guest?.Guest?.Status is GuestStatus.Stopped
                && context.Input.HasAny("down", "off", "offline", "running")
        )
        && (
            context.Input.HasAny(CauseWords)
            || context.Input.HasPhrase(
                "how often",
                "how many times",
                "how come",
                "did i",
                "did you",
                "have you",
                "what made"
            )
        )
            ? BuildEventQuery([], Topic.Events)
            : null;

    private string ParseMinSeverity()
    {
        if (context.Input.HasAny("critical"))
        {
            return "critical";
        }

        return context.Input.HasAny("errors") && !context.Input.HasAny("warnings", "alerts") ? "error" : "warning";
    }

    private Intent.ToolCalls BuildEventQuery(JsonObject arguments, Topic topic)
    {
        if (context.Guest is { } guest)
        {
            arguments["target"] = ResourceRef.Guest(guest.Guest!.Vmid).ToString();
        }
        else if (context.Node is { } node)
        {
            arguments["node"] = node.Node!.Name;
        }

        if (QuantityParser.ParsePeriodStart(context.Input, context.Now) is { } from)
        {
            arguments["from"] = Timestamps.FormatIso(from);
        }

        if (QuantityParser.ParsePeriodEnd(context.Input, context.Now) is { } to)
        {
            arguments["to"] = Timestamps.FormatIso(to);
        }

        if (
            QuantityParser.ParseNumberBefore(context.Input, "events", "alerts", "warnings", "errors")
            is { } limit
                and <= 200
        )
        {
            arguments["limit"] = limit;
        }

        return QueryContext.BuildRead("get_events", topic, context.Guest ?? context.Node, arguments);
    }
}
