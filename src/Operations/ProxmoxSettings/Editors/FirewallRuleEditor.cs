using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Edits a list of firewall rules. A rule has no ID but its position, so the whole list is compared.</summary>
internal sealed class FirewallRuleEditor : SettingEditor
{
    private const string Position = "pos";
    private const string MoveTo = "moveto";
    private const string Enable = "enable";

    public override IReadOnlyList<string> Kinds => ["rule"];

    public override RequestParameters? Apply(SettingEdit edit)
    {
        var (values, count) = (edit.Call.Values, edit.State.Rows.Count);
        if (edit.Call.Method is SettingObject.Post)
        {
            // A user who adds a rule expects it to apply.
            var rule = Merge(new() { [Enable] = ["1"] }, values);
            return WithPosition(rule, Math.Min(Parse(values.Find(Position)), count));
        }

        var after = base.Apply(edit);
        if (values.Find(Enable) is "" || values.Find(MoveTo) is "")
        {
            throw edit.Forbid($"“{Enable}” and “{MoveTo}” need a value.");
        }

        if (values.Find(MoveTo) is not { } target)
        {
            return after;
        }

        // Proxmox inserts the rule before the one that is now at the target, and ignores all other parameters.
        var (from, to) = (Parse(edit.Call.Id), Parse(target));
        return values.Count == 1
            ? WithPosition(edit.Before!, to > from ? Math.Min(to, count) - 1 : to)
            : throw edit.Forbid($"“{MoveTo}” cannot be combined with other parameters.");
    }

    /// <summary>The schema allows any text here, so Proxmox would refuse the rule only after its approval.</summary>
    public override Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        if (edit.After is not { } rule || rule.Find("type") is "group")
        {
            return Task.CompletedTask;
        }

        if (rule.Find("action") is not (null or "ACCEPT" or "DROP" or "REJECT"))
        {
            throw edit.Forbid("“action” must be ACCEPT, DROP or REJECT.");
        }

        var ports = $"{rule.Find("dport")},{rule.Find("sport")}".Split(',', ':');
        return ports.Any(port =>
            long.TryParse(port, CultureInfo.InvariantCulture, out var number) && number > ushort.MaxValue
        )
            ? throw edit.Forbid("a port can be at most 65535.")
            : Task.CompletedTask;
    }

    /// <summary>Returns null unless the call deletes a rule.</summary>
    public static int? FindRemovedPosition(SettingCall call) =>
        call is { Kind: "rule", Method: SettingObject.Delete }
        && int.TryParse(call.Id, CultureInfo.InvariantCulture, out var position)
            ? position
            : null;

    /// <summary>The rules after a deleted one do not decide which one that is, so a job can delete several.</summary>
    public override string GetBoundState(SettingEdit edit) =>
        SerializeAll(edit.State.Rows.Take(FindRemovedPosition(edit.Call) + 1 ?? edit.State.Rows.Count));

    public override IEnumerable<(string Key, string Value)> ListUndoFacts(SettingEdit edit) =>
        [(edit.Call.Item, SerializeAll(edit.State.Rows))];

    public override RequestParameters CreateRequest(SettingEdit edit, ApiOperation operation)
    {
        if (edit.Call.Values.ContainsKey(MoveTo))
        {
            return Merge(null, edit.Call.Values);
        }

        // Proxmox adds every rule at the top, where it must not apply before it is moved.
        var request = Merge(base.CreateRequest(edit, operation), new() { [Position] = [] });
        return NeedsMove(edit) ? Merge(request, new() { [Enable] = ["0"] }) : request;
    }

    public override async Task SendAsync(
        SettingEdit edit,
        RequestParameters request,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await base.SendAsync(edit, request, run, cancellationToken);
        if (!NeedsMove(edit))
        {
            return;
        }

        var position = Parse(edit.After!.Find(Position));
        await UpdateNewRuleAsync(edit, 0, MoveTo, Format(position + 1), cancellationToken);
        if (edit.After.Find(Enable) is "1")
        {
            await UpdateNewRuleAsync(edit, position, Enable, "1", cancellationToken);
        }
    }

    public override async Task<Verification> VerifyAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var rows = (await ReadAsync(edit, cancellationToken)).Rows;
        int? position = edit.After is null ? null : Parse(edit.After.Find(Position));
        if (!HasOtherRules(edit, rows, position))
        {
            return Verification.Contradicted("the list of rules is not as planned");
        }

        return position is { } index
            ? Compare(edit, rows[index])
            : Verification.Verified("the rule is gone, and the other rules are unchanged");
    }

    public override SettingCall? CreateUndo(SettingEdit edit)
    {
        if (!edit.Call.Values.ContainsKey(MoveTo))
        {
            return base.CreateUndo(edit);
        }

        var (from, to) = (Parse(edit.After!.Find(Position)), Parse(edit.Call.Id));
        return edit.Call.Address(
            SettingObject.Put,
            Format(from),
            new() { [MoveTo] = [Format(to > from ? to + 1 : to)] }
        );
    }

    // A removed rule without the key was disabled, and a new one without it would be enabled.
    protected override RequestParameters Normalize(SettingObject row, RequestParameters values) =>
        Merge(new() { [Enable] = ["0"] }, base.Normalize(row, values));

    private static string SerializeAll(IEnumerable<RequestParameters> rules) =>
        string.Join("\n\n", rules.Select(Serialize));

    private static int Parse(string? position) =>
        string.IsNullOrEmpty(position) ? 0 : int.Parse(position, CultureInfo.InvariantCulture);

    private static string Format(int position) => PlanText.FormatNumber(position);

    private static RequestParameters WithPosition(RequestParameters rule, int position) =>
        Merge(rule, new() { [Position] = [Format(position)] });

    private static bool NeedsMove(SettingEdit edit) => edit.Before is null && edit.After!.Find(Position) is not "0";

    /// <summary>Whether the list has the edited rule at this position, or not at all, and the other rules as before.</summary>
    private static bool HasOtherRules(SettingEdit edit, IReadOnlyList<RequestParameters> rows, int? position)
    {
        var expected = edit.State.Rows.Where(row => row != edit.Before);
        return position < rows.Count == position.HasValue
            && rows.Where((_, index) => index != position).Select(Describe).SequenceEqual(expected.Select(Describe));

        static string Describe(RequestParameters rule) => Serialize(WithPosition(rule, 0));
    }

    private async Task UpdateNewRuleAsync(
        SettingEdit edit,
        int position,
        string key,
        string value,
        CancellationToken cancellationToken
    )
    {
        var state = await ReadAsync(edit, cancellationToken);
        if (!HasOtherRules(edit, state.Rows, position))
        {
            throw new TaskFailedException(
                "The list of rules is not as planned. If the new rule was added, it is disabled. Check the list."
            );
        }

        var call = edit.Call.Address(SettingObject.Put, Format(position), [])!;
        await WriteAsync(edit, call, new() { [key] = [value], ["digest"] = [state.Digest!] }, cancellationToken);
    }
}
