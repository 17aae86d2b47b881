using System.Text;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>The undo of a run, as it is stored with that run.</summary>
/// <param name="Call">The call as it is offered: it names its run, and has a placeholder for each hidden value.</param>
/// <param name="Hidden">The arguments that no result may show, as an encrypted JSON object. Null if there are none.</param>
/// <param name="Facts">The state that the run has left, with hashed values. Null if it could not be read.</param>
internal sealed record StoredUndo(ReverseCall Call, string? Hidden, IReadOnlyList<UndoFact>? Facts);

/// <summary>A value that an undo restores, and the form in which a plan may show it.</summary>
internal sealed record HiddenValue(string Argument, string Exact, string Shown);

/// <summary>The stored undo that a call claims to be. Only the tool receives its hidden values.</summary>
/// <param name="Run">The audit ID of the run that the call reverses.</param>
/// <param name="Stored">The stored undo.</param>
/// <param name="Hidden">The decrypted values.</param>
internal sealed record PreparedUndo(string Run, StoredUndo Stored, IReadOnlyList<HiddenValue> Hidden)
{
    /// <summary>Returns canonical arguments in the form in which they are offered, approved and recorded.</summary>
    public string Mask(string arguments)
    {
        var masked = JsonNode.Parse(arguments)!;
        foreach (var value in Hidden)
        {
            masked[value.Argument] = SecretRedactor.Blank;
        }

        masked[ReverseCall.RunArgument] = Run;
        return masked.ToJsonString();
    }

    /// <summary>Returns the arguments for the tool.</summary>
    public byte[] Unmask(JsonObject arguments)
    {
        arguments.Remove(ReverseCall.RunArgument);
        foreach (var value in Hidden.Where(value => $"{arguments[value.Argument]}" == SecretRedactor.Blank))
        {
            arguments[value.Argument] = value.Exact;
        }

        return Encoding.UTF8.GetBytes(arguments.ToJsonString());
    }

    public Plan Conceal(Plan plan) =>
        plan with
        {
            Summary = Conceal(plan.Summary)!,
            Headline = Conceal(plan.Headline),
            Changes = [.. plan.Changes.Select(row => row with { After = Conceal(row.After) })],
            WarningDetails = [.. plan.WarningDetails.Select(warning => warning with { Text = Conceal(warning.Text)! })],
        };

    public string? Conceal(string? text) =>
        Hidden.Aggregate(text, (rest, value) => rest?.Replace(value.Exact, value.Shown, StringComparison.Ordinal));
}
