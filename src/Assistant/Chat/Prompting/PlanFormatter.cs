using Jarvis.Gate.Hosting;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Describes a pending approval to a model with the plan that the user sees. Never includes the approval id. Most of a
/// plan is Jarvis's own wording around validated names, so only the parts that can quote outside text taint the turn.
/// </summary>
internal static class PlanFormatter
{
    public const string Instruction =
        "A user approves or denies this outside the conversation. Do not call again, unless you withdraw it first.";

    private const string ScheduleTool = "create_schedule";

    public static ResultText Format(Approval approval, Tool? tool, Turn turn)
    {
        var plan = approval.Plan;
        var source = $"the plan of {plan.Tool}";
        // The summary identifies the subject without its name, which can be untrusted.
        var changes = plan.Changes.Where(change => !change.NamesSubject).ToLookup(change => change.IsUntrusted);
        string[] risks =
        [
            .. List("Warnings", plan.ListWarnings()),
            .. ListTargets("Downtime", plan, effect => effect is Effect.Interrupts),
            .. ListTargets("Removes", plan, effect => effect is Effect.Removes),
        ];
        // The way to undo a change of free text repeats that text.
        var undo = Describe("Undo", plan.Undo);
        string[] details =
        [
            .. changes.Contains(true) ? [] : undo,
            .. Describe("Duration", plan.Duration),
            .. List("Changes", changes[false].Select(change => change.Describe())),
            .. ListTargets("Affects", plan, effect => effect < Effect.Interrupts),
            .. List("Notes", plan.ListNotes()),
        ];
        var text = ResultText.Create(string.Join('\n', risks), string.Join('\n', details));
        if (QuotesCommandOutput(plan, tool))
        {
            text = text.Wrap(turn, source);
        }

        if (plan.Steps is { } steps)
        {
            var lines = string.Join('\n', JobPlanText.ListSteps(plan));
            var quotes = plan.Tier is Tier.Orange || steps.Any(HasUntrustedChange);
            text = text.Append(quotes ? turn.Wrap(source, lines) : lines);
        }

        if (changes.Contains(true))
        {
            string[] quoting = [.. List("Changes", changes[true].Select(change => change.Describe())), .. undo];
            text = text.Append(turn.Wrap(source, string.Join('\n', quoting)));
        }

        var tier = approval.Tier.ToString().ToUpperInvariant();
        string[] header =
        [
            $"awaiting_approval ({tier}, until {Timestamps.FormatExact(approval.ExpiresAt)})",
            Instruction,
            $"Plan: {plan.Summary}",
            .. Describe($"{tier} because", plan.RaisedBecause),
            .. Describe("The user enters this in the approval, never in the chat", plan.AsksForSecret?.Label),
        ];
        return text.Prepend(string.Join('\n', header));
    }

    /// <summary>Whether the whole plan, as an MCP client receives it, can quote outside text.</summary>
    public static bool HasUntrustedText(ShownPlan plan, Tool? tool) =>
        QuotesCommandOutput(plan, tool)
        || plan.Changes.Any(change => change.IsUntrusted)
        || plan.Steps?.Any(HasUntrustedChange) is true;

    private static bool HasUntrustedChange(ShownStep step) => step.Changes.Any(change => change.IsUntrusted);

    /// <summary>
    /// ORANGE tools work through a shell, and their plans quote what it printed, such as packages and errors. A
    /// schedule shows the plan of its call.
    /// </summary>
    private static bool QuotesCommandOutput(ShownPlan plan, Tool? tool) =>
        plan.Tier is Tier.Orange
        && tool is null or { Outside: true } or { Name: ScheduleTool }
        && (plan.Warnings.Count + plan.Changes.Count > 0 || plan.Steps is not null);

    private static string[] Describe(string label, string? text) =>
        string.IsNullOrEmpty(text) ? [] : [$"{label}: {text}"];

    private static string[] List(string heading, IEnumerable<string> items)
    {
        string[] lines = [.. items.Select(item => $"- {item}")];
        return lines.Length == 0 ? [] : [$"{heading}:", .. lines];
    }

    private static string[] ListTargets(string label, ShownPlan plan, Func<Effect, bool> hasEffect)
    {
        var targets = plan
            .Targets.Where(target => hasEffect(target.Effect))
            .Select(target =>
                target.Holds.Count == 0 ? target.Text : $"{target.Text}, with {string.Join(", ", target.Holds)}"
            );
        return Describe(label, string.Join("; ", targets));
    }
}
