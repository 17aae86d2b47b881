using System.Security.Cryptography;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Derives the plan, the read-back and the undo of a change from the state before and after it.</summary>
internal sealed class SettingChanger(
    SettingEditReader reader,
    SettingFamilies families,
    ApiSchemaSource schemas,
    PrivilegeCheck privileges,
    SettingWriter writer
)
{
    private const string PasswordArgument = "password";
    private const string DigestKey = "digest";

    /// <summary>Returns the guests and storages that a call names.</summary>
    public static IEnumerable<PlannedTarget> ListTargets(SettingCall call, string? cluster)
    {
        string[] storages = (call.Kind, call.Method) switch
        {
            ("storage", not SettingObject.Post) => [call.Id!],
            ("pool", _) => call.ListItems("storage"),
            _ => [],
        };
        var effect = call.Method is SettingObject.Delete ? Effect.Removes : Effect.Changes;
        return
        [
            .. call.Vmids.Select(vmid => new PlannedTarget(
                new(Kind.Guest, PlanText.FormatNumber(vmid), cluster),
                Effect.Changes
            )),
            .. storages.Select(id => new PlannedTarget(new(Kind.Storage, id, cluster), effect)),
        ];
    }

    /// <exception cref="WrongStateException">The change is refused.</exception>
    public async Task<Planned<SettingReport>> PlanAsync(
        SettingCall call,
        LiveCluster cluster,
        SecretText? password,
        CallOrigin origin,
        CancellationToken cancellationToken
    )
    {
        // An undo only takes back what Jarvis was allowed to do, possibly with another tool.
        if (origin is not CallOrigin.Undo)
        {
            await families.RequireEnabledAsync(cluster, call.Object.Family, cancellationToken);
        }

        var edit = reader.Create(call, cluster);
        edit.IsUndo = origin is CallOrigin.Undo;
        var editor = reader.GetEditor(call);
        var operation = await FindOperationAsync(edit, cancellationToken);
        await privileges.RequireAsync(
            cluster,
            new(SettingCall.Tool, [.. editor.ListPrivileges(edit)]),
            cancellationToken
        );
        await writer.PrepareAsync(edit, cancellationToken);
        if (operation.FindError(CreateRequest(edit, operation, "12345678")) is { } error)
        {
            throw StateErrors.Permanent($"Cannot {edit.Phrase}. {error}", RequestParameters.Argument);
        }

        if (password is not null && edit.SecretKey is null)
        {
            throw StateErrors.Permanent("This change takes no password.", PasswordArgument);
        }

        await editor.CheckAsync(edit, cancellationToken);
        foreach (var rules in writer.Rules)
        {
            await rules.CheckAsync(edit, cancellationToken);
        }

        var undo = CreateUndo(edit);
        var fingerprint = GetFingerprint(edit);
        var plan = new Plan
        {
            Summary = $"{DisplayFormat.Capitalize(edit.Phrase)}.",
            Changes = [.. SettingPlanText.ListChanges(edit), .. edit.Changes],
            Touches =
            [
                .. ListTargets(call, cluster.Key).SelectMany(target => ExpandStorage(target, cluster)),
                .. edit.Touches,
            ],
            WarningDetails = [.. SettingPlanText.ListWarnings(call), .. edit.Warnings],
            Undo = undo is null ? null : SettingTitle.Describe(undo, edit.NameGuest),
            Binds = [fingerprint],
            BindsOnlyState = true,
            AsksForSecret =
                edit.SecretKey is { } key && password is null
                    ? new(PasswordArgument, call.Object.FindParameter(key)!.Label)
                    : null,
        };
        return new(plan, async (run, cancellationToken) =>
        {
            await RequireUnchangedAsync(edit, fingerprint, cancellationToken);
            var request = CreateRequest(edit, operation, (password ?? run.EnteredSecret)?.Reveal());
            return new(await writer.WriteAsync(edit, request, run, cancellationToken))
            {
                Undo = undo is null ? null : UndoCall.Create(SettingCall.Tool, cluster, undo.ToArguments()),
            };
        });
    }

    /// <summary>
    /// Applies the call to the object as it is now, because the checks can take long. The fingerprint can leave out
    /// settings that the call does not name, and the request must not revert a change to those.
    /// </summary>
    private async Task RequireUnchangedAsync(SettingEdit edit, string fingerprint, CancellationToken cancellationToken)
    {
        await writer.PrepareAsync(edit, cancellationToken);
        if (GetFingerprint(edit) != fingerprint)
        {
            throw edit.Refuse("someone else has changed it since the plan was made. Nothing was changed.");
        }
    }

    /// <summary>The gate has one target for each node that has a local storage, and none for a disabled one.</summary>
    private static IEnumerable<PlannedTarget> ExpandStorage(PlannedTarget target, LiveCluster cluster) =>
        target.Query.Kind is Kind.Storage
            ? cluster
                .Current.View.Storages.Where(storage => !storage.Missing && storage.Name == target.Query.Text)
                .Select(storage => target with { Query = target.Query with { Node = storage.Node } })
            : [target];

    private async Task<ApiOperation> FindOperationAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        try
        {
            var schema = await schemas.GetAsync(edit.Cluster, cancellationToken);
            return schema.Find(edit.Call.Method, edit.Call.Path.Template.Text)
                ?? throw edit.Forbid("this version of Proxmox VE does not offer that.");
        }
        catch (ReadFailedException e)
        {
            throw StateErrors.Permanent($"Cannot {edit.Phrase}. {e.Message}");
        }
    }

    private RequestParameters CreateRequest(SettingEdit edit, ApiOperation operation, string? password)
    {
        var request = reader.GetEditor(edit.Call).CreateRequest(edit, operation);
        if (edit.SecretKey is { } key)
        {
            request[key] = [password ?? throw edit.Refuse("the password is missing.")];
        }

        if (edit is { Before: not null, State.Digest: { } digest } && operation.FindParameter(DigestKey) is not null)
        {
            request[DigestKey] = [digest];
        }

        return request;
    }

    private string GetFingerprint(SettingEdit edit)
    {
        var state = $"{edit.Cluster.Key}/{edit.Call.Item}\n{reader.GetEditor(edit.Call).GetBoundState(edit)}";
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(state)));
    }

    /// <summary>Returns null if an earlier value is secret, or is one that the tables do not allow.</summary>
    private SettingCall? CreateUndo(SettingEdit edit)
    {
        var undo = reader.GetEditor(edit.Call).CreateUndo(edit);
        var values = undo?.Values.SelectMany(value => value.Value) ?? [];
        return undo is not null && values.All(value => SecretRedactor.Default.RedactNotes(value) == value)
            ? SettingCall.FromArguments(undo.ToArguments())
            : null;
    }
}

/// <summary>What was changed, in a sentence.</summary>
public sealed record SettingReport(string Summary)
{
    public UndoCall? Undo { get; init; }
}
