using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>Records the undo of a run with the state that the run has left.</summary>
internal sealed class UndoRecorder(KernelContext context)
{
    /// <summary>Reading the state can take this many times as long as planning one call.</summary>
    private const int TimeoutFactor = 6;

    /// <summary>
    /// Finds the <c>undo</c> in a tool's result, and changes it into the form that is offered. Returns what to store
    /// with the run, or null if the result has no undo.
    /// </summary>
    public async Task<StoredUndo?> OfferAsync(string run, JsonNode? result)
    {
        if ((result as JsonObject)?["undo"] is not JsonObject undo || undo["args"] is not JsonObject arguments)
        {
            return null;
        }

        return await CreateAsync(run, $"{undo["tool"]}", arguments);
    }

    /// <summary>Records the undo of a step that ended while the server was down.</summary>
    public async Task RecoverAsync(string run, ReverseCall call)
    {
        if (context.Store.Write(transaction => transaction.Undos.Find(run))?.Facts is null)
        {
            var undo = await CreateAsync(run, call.Tool, JsonNode.Parse(call.Arguments)!.AsObject());
            context.Store.Write(transaction => Save(transaction, run, undo, reversed: null));
        }
    }

    /// <summary>
    /// Stores an undo. What the run has changed is also the state that its job has left, and the state from which the
    /// rest of a partly undone job can be undone.
    /// </summary>
    public static void Save(SafetyTransaction transaction, string run, StoredUndo undo, string? reversed)
    {
        transaction.Undos.Save(run, undo);
        var changed = (undo.Facts ?? []).Where(fact => !fact.IsIdentity).ToLookup(fact => fact.Key);
        foreach (var id in ListSiblings(transaction, run).Concat(ListSiblings(transaction, reversed)))
        {
            if (transaction.Undos.Find(id) is { Facts: { } facts } sibling)
            {
                var updated = facts.Select(fact => changed[fact.Key].FirstOrDefault() ?? fact);
                transaction.Undos.Save(id, sibling with { Facts = [.. updated] });
            }
        }
    }

    /// <summary>
    /// Reads the state for the earlier steps on the guests that a step has just changed. The job has checked before the
    /// step that nobody else had changed them.
    /// </summary>
    public async Task RefreshAsync(StoredJob job, int index)
    {
        try
        {
            await RefreshCoreAsync(job, index);
        }
        catch (StoreUnavailableException)
        {
            // The undo then takes the step's change for one of someone else, and is refused.
        }
    }

    private async Task RefreshCoreAsync(StoredJob job, int index)
    {
        var step = job.Steps[index];
        var changed = step.Waits is WaitKind.None ? step.Changes.Intersect(step.Needs).ToList() : [];
        var ids = job
            .Results.Take(index)
            .Where((_, earlier) => job.Steps[earlier].Changes.Intersect(changed).Any(t => t.Kind is Kind.Guest))
            .Select(result => result.AuditId)
            .OfType<string>()
            .ToList();
        var undos = ids.Select(id => (Id: id, Undo: context.Store.Write(transaction => transaction.Undos.Find(id))))
            .Where(entry => entry.Undo?.Facts is not null)
            .ToList();
        if (undos.Count == 0 || await TryReadAsync([.. undos.Select(entry => entry.Undo!.Call)]) is not { } current)
        {
            return;
        }

        context.Store.Write(transaction =>
        {
            foreach (var ((id, undo), facts) in undos.Zip(current))
            {
                var identities = undo!.Facts!.Where(fact => fact.IsIdentity);
                transaction.Undos.Save(id, undo with { Facts = [.. identities, .. facts.Where(f => !f.IsIdentity)] });
            }
        });
    }

    /// <summary>Returns the current facts of each call, with hashed values.</summary>
    public async Task<List<List<UndoFact>>> ReadAsync(
        IReadOnlyList<ReverseCall> calls,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(context.Rules.Options.PlanWithin * TimeoutFactor, context.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        var facts = await context.Host.ReadUndoFacts(calls, linked.Token);
        return [.. facts.Select(list => list.Select(f => f with { Value = PreparedToolCall.Hash(f.Value) }).ToList())];
    }

    public static string GetPurpose(string run) => $"undo/{run}";

    private static IEnumerable<string> ListSiblings(SafetyTransaction transaction, string? run) =>
        run is not null && transaction.Runs.Find(run)?.Job is { } id && transaction.Jobs.Find(id) is { } job
            ? job.Results.Select(result => result.AuditId).OfType<string>().Where(other => other != run)
            : [];

    private async Task<StoredUndo> CreateAsync(string run, string tool, JsonObject arguments)
    {
        JsonObject hidden = [];
        foreach (var (name, value) in arguments.ToList())
        {
            if (value is JsonValue scalar && scalar.TryGetValue(out string? text) && !CanShow(text))
            {
                hidden[name] = text;
                arguments[name] = SecretRedactor.Blank;
            }
        }

        arguments[ReverseCall.RunArgument] = run;
        var call = new ReverseCall(tool, arguments.ToJsonString());
        try
        {
            var encrypted = hidden.Count == 0 ? null : context.Host.Protect(GetPurpose(run), hidden.ToJsonString());
            return new(call, encrypted, (await TryReadAsync([call]))?[0]);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Without its hidden values, the undo is refused.
            return new(call, null, null);
        }
    }

    private bool CanShow(string text) => context.Rules.Output.CleanNotes(text) == text;

    private async Task<List<List<UndoFact>>?> TryReadAsync(IReadOnlyList<ReverseCall> calls)
    {
        try
        {
            return await ReadAsync(calls, CancellationToken.None);
        }
        catch (Exception)
        {
            // The run has had its effect. Its undo is refused, because the state cannot be compared.
            return null;
        }
    }
}
