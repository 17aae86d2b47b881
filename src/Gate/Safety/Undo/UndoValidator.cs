using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>
/// Checks a call that names the run that it reverses. It must be the stored undo, must not have run before, and must
/// find the state that the run has left.
/// </summary>
internal sealed class UndoValidator(KernelContext context)
{
    /// <summary>Binds the arguments of any call. Those of an undo get their hidden values.</summary>
    /// <exception cref="InvalidArgumentsException">The arguments are invalid, or are not those of the stored undo.</exception>
    public (object?[] Values, PreparedUndo? Undo) Bind(Tool tool, ReadOnlySpan<byte> json)
    {
        if (tool.Tier is Tier.Green || ParseUndo(json) is not { } arguments)
        {
            return (ArgumentBinder.Bind(tool.Parameters, json), null);
        }

        var undo = Load($"{arguments[ReverseCall.RunArgument]}");
        if (tool.Name != undo.Stored.Call.Tool)
        {
            throw Edited();
        }

        var values = ArgumentBinder.Bind(tool.Parameters, undo.Unmask(arguments));
        var offered = undo.Unmask(JsonNode.Parse(undo.Stored.Call.Arguments)!.AsObject());
        var expected = CanonicalJson.Serialize(tool.Parameters, ArgumentBinder.Bind(tool.Parameters, offered));
        return CanonicalJson.Serialize(tool.Parameters, values).SequenceEqual(expected)
            ? (values, undo)
            : throw Edited();
    }

    /// <summary>Returns the call with a state error if it, or one of its steps, would undo more than its run did.</summary>
    public async Task<PreparedToolCall> CheckStateAsync(PreparedToolCall call, CancellationToken cancellationToken)
    {
        var undos = ListUndos(call);
        if (undos.Count == 0)
        {
            return call;
        }

        var current = await context.Undos.ReadAsync([.. undos.Select(undo => undo.Stored.Call)], cancellationToken);
        var changed = undos
            .Zip(current, (undo, facts) => undo.Stored.Facts!.Where(left => !Holds(left, facts)))
            .SelectMany(facts => facts)
            .OrderByDescending(fact => fact.IsIdentity)
            .FirstOrDefault();
        return changed is null ? call : call.Blocked($"Cannot undo this, because {changed.Change} in the meantime.");
    }

    /// <summary>Returns the call with a state error if its undo has run before. Call it in the transaction that starts it.</summary>
    public static PreparedToolCall CheckUnused(SafetyTransaction transaction, PreparedToolCall call) =>
        ListUndos(call).Exists(undo => transaction.Undos.FindUndoneBy(undo.Run) is not null)
            ? call.Blocked("This was already undone. An undo runs only once.")
            : call;

    private static bool Holds(UndoFact left, List<UndoFact> current) =>
        current.Exists(fact => fact.Key == left.Key && (fact.AllowsUndo || fact.Value == left.Value));

    private static List<PreparedUndo> ListUndos(PreparedToolCall call) =>
        [.. call.Steps.Select(step => step.Call).Append(call).Select(part => part.Undo).OfType<PreparedUndo>()];

    /// <summary>Returns null for any other call, and for arguments whose error the binder must report.</summary>
    private static JsonObject? ParseUndo(ReadOnlySpan<byte> json)
    {
        if (json.Length > ArgumentBinder.MaxBytes || json.IndexOf("\"undo_of\""u8) < 0)
        {
            return null;
        }

        try
        {
            var options = new JsonDocumentOptions { AllowDuplicateProperties = false };
            var arguments = JsonNode.Parse(json, documentOptions: options) as JsonObject;
            return arguments?[ReverseCall.RunArgument] is null ? null : arguments;
        }
        catch (Exception e) when (e is JsonException or ArgumentException or InvalidOperationException)
        {
            return null;
        }
    }

    private static InvalidArgumentsException Edited() =>
        new("An undo cannot be edited. Send it as it was offered, or request the change as a new action.")
        {
            Argument = ReverseCall.RunArgument,
        };

    private PreparedUndo Load(string run)
    {
        if (context.Store.Write(transaction => transaction.Undos.Find(run)) is not { Facts: not null } stored)
        {
            throw new InvalidArgumentsException(
                "Cannot undo this, because Jarvis has no record of the state that it left. "
                    + "Check the current state, and request the change as a new action.",
                VerdictCode.DenyState
            );
        }

        var json = stored.Hidden is null ? "{}" : context.Host.Unprotect(UndoRecorder.GetPurpose(run), stored.Hidden);
        var hidden =
            from pair in JsonNode.Parse(json)!.AsObject()
            let exact = (string)pair.Value!
            select new HiddenValue(pair.Key, exact, context.Rules.Output.CleanNotes(exact));
        return new(run, stored, [.. hidden]);
    }
}
