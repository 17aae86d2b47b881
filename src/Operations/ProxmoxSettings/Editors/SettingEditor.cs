using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>
/// Reads, writes and reverses an object of Proxmox's configuration, as its row of the table describes it. A subclass handles
/// a kind of object whose API differs from that.
/// </summary>
internal class SettingEditor
{
    private const string DigestKey = "digest";

    /// <summary>The kinds of object that a subclass handles.</summary>
    public virtual IReadOnlyList<string> Kinds => [];

    public virtual IEnumerable<PrivilegeRequirement> ListPrivileges(SettingEdit edit)
    {
        var call = edit.Call;
        var path = TextTemplate.Fill(call.Object.Privilege[0], name => name is "id" ? call.Id : $"{call.Vmid}")!;
        return call
            .Values.Keys.Select(key => call.Object.FindParameter(key)!.Privileges)
            .Append([.. call.Object.Privilege.Skip(1)])
            .Where(anyOf => anyOf.Count > 0)
            .DistinctBy(anyOf => anyOf[0])
            .Select(anyOf => new PrivilegeRequirement(path, anyOf));
    }

    public virtual async Task<SettingState> ReadAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var (row, _, path, _) = edit.Call;
        var source = edit.Locate(row.List ?? row.Item, path);
        var rows = await edit.ReadAsync(source.Template.Text, source.Segments, cancellationToken);
        var digest = rows.FirstOrDefault()?.Find(DigestKey);
        rows = rows.ConvertAll(values => Normalize(row, values));
        // Proxmox takes an alias in another case for the same one, and an edit would then respell its name.
        var isNewAlias = edit.Call is { Kind: "alias", Method: SettingObject.Post };
        var comparison = isNewAlias ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
        var item = rows.Find(values => row.IdKey is null || values.Find(row.IdKey)!.Equals(edit.Call.Id, comparison));
        return new(rows, item, digest);
    }

    /// <summary>Returns the object as the call leaves it, or null if the call removes it.</summary>
    /// <exception cref="WrongStateException">The call does not fit the present state.</exception>
    public virtual RequestParameters? Apply(SettingEdit edit)
    {
        var method = edit.Call.Method;
        if (edit.State.Item is null != method is SettingObject.Post)
        {
            var ids = edit.State.Rows.Select(row => PlainText.Shown(row.Find(edit.Call.Object.IdKey!)!, 64));
            throw edit.Refuse(
                method is SettingObject.Post
                    ? "it already exists."
                    : $"it does not exist. Available: {PlanText.FormatList(ids)}."
            );
        }

        return method is SettingObject.Delete ? null : Merge(edit.Before, edit.Call.Values);
    }

    /// <summary>Adds warnings and targets to the plan.</summary>
    /// <exception cref="WrongStateException">The change is refused.</exception>
    public virtual Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Returns the state that an approval is bound to.</summary>
    public virtual string GetBoundState(SettingEdit edit) => Serialize(edit.State.Item);

    /// <summary>Returns the parts of the state that this call would overwrite as an undo, by a key within the cluster.</summary>
    public virtual IEnumerable<(string Key, string Value)> ListUndoFacts(SettingEdit edit) =>
        [(edit.Call.Item, GetBoundState(edit))];

    /// <summary>Returns the parameters of the request, without the digest and the password.</summary>
    public virtual RequestParameters CreateRequest(SettingEdit edit, ApiOperation operation) =>
        CreatePlainRequest(edit, operation.IsRequired);

    /// <summary>Returns the changed settings, and those that Proxmox needs even if they are unchanged.</summary>
    public static RequestParameters CreatePlainRequest(SettingEdit edit, Func<string, bool> isRequired)
    {
        var (row, method, _, _) = edit.Call;
        var changed = edit.ChangedKeys.ToList();
        // A mapping's PUT needs "map", although not every schema says so.
        var request = Select(edit.After ?? [], key =>
            changed.Contains(key) || isRequired(key) || key is "map" || (row.ReplacesAll && key != row.IdKey)
        );
        var deleted = changed.FindAll(key => edit.After?.ContainsKey(key) is false);
        if (deleted.Count > 0 && !row.ReplacesAll)
        {
            request[SettingCall.DeleteKey] = [string.Join(',', deleted)];
        }

        if (method is not SettingObject.Post && !row.HasIdInPath)
        {
            request[row.IdKey!] = [edit.Call.Id!];
        }

        return request;
    }

    public virtual Task SendAsync(
        SettingEdit edit,
        RequestParameters request,
        ToolRun run,
        CancellationToken cancellationToken
    ) => WriteAsync(edit, edit.Call, request, cancellationToken);

    /// <summary>Compares the state after the write with <see cref="SettingEdit.After"/>.</summary>
    public virtual async Task<Verification> VerifyAsync(SettingEdit edit, CancellationToken cancellationToken) =>
        Compare(edit, (await ReadAsync(edit, cancellationToken)).Item);

    /// <summary>Returns the call that restores the earlier state, or null if there is none.</summary>
    public virtual SettingCall? CreateUndo(SettingEdit edit)
    {
        var call = edit.Call;
        return (edit.Before, edit.After) switch
        {
            (null, _) => call.Address(SettingObject.Delete, edit.After!.Find(call.Object.IdKey!), []),
            (var before, null) => call.Address(SettingObject.Post, call.Id, Merge(null, before)),
            var (before, _) => call.Address(SettingObject.Put, call.Id, Restore(before, edit.ChangedKeys)),
        };
    }

    protected static Verification Compare(SettingEdit edit, RequestParameters? stored)
    {
        if (edit.After is null || stored is null)
        {
            var detail = stored is null ? $"Proxmox does not list {edit.Name}" : $"Proxmox still lists {edit.Name}";
            return Verification.FromRead(edit.After is null && stored is null, detail);
        }

        var differing = edit
            .ChangedKeys.Where(key =>
                edit
                    .Call.Object.FindParameter(key)
                    ?.IsStoredAs(edit.After.GetValueOrDefault(key), stored.GetValueOrDefault(key))
                    is false
            )
            .ToList();
        if (differing.Count == 0)
        {
            return Verification.Verified($"Proxmox has stored the settings of {edit.Name}");
        }

        // Proxmox rewrites some values, so only one that is as before proves a failure.
        var keys = string.Join(", ", differing);
        return differing.Exists(key => stored.Find(key) == edit.Before?.Find(key))
            ? Verification.Contradicted($"{edit.Name} lacks the change to {keys}")
            : Verification.NotConfirmed($"Proxmox has stored another value for {keys}");
    }

    protected static Task WriteAsync(
        SettingEdit edit,
        SettingCall call,
        RequestParameters request,
        CancellationToken cancellationToken
    )
    {
        var path = edit.Locate(call.Path.Template, call.Path);
        return edit.Client.WriteJsonAsync(
            HttpMethod.Parse(call.Method),
            path.Template.Text,
            path.Segments,
            request.ToForm(),
            cancellationToken
        );
    }

    /// <summary>Returns a copy with the changes. One without a value removes its setting.</summary>
    protected static RequestParameters Merge(RequestParameters? values, RequestParameters changes)
    {
        var merged = Select(values ?? [], _ => true);
        foreach (var (key, value) in changes)
        {
            merged[key] = value;
        }

        return Select(merged, key => merged[key].Count > 0);
    }

    protected static RequestParameters Select(RequestParameters values, Func<string, bool> includes)
    {
        RequestParameters selected = [];
        foreach (var (key, value) in values.Where(pair => includes(pair.Key)))
        {
            selected[key] = value;
        }

        return selected;
    }

    /// <summary>Returns the parameters that give these settings their earlier values again.</summary>
    protected static RequestParameters Restore(RequestParameters before, IEnumerable<string> keys)
    {
        RequestParameters values = [];
        foreach (var key in keys)
        {
            values[key] = before.GetValueOrDefault(key) ?? [];
        }

        return values;
    }

    protected static string Serialize(RequestParameters? values) =>
        string.Join(
            '\n',
            values?.Keys.Order(StringComparer.Ordinal).Select(key => $"{key}={values.Find(key)}") ?? ["absent"]
        );

    /// <summary>Returns a row in the spelling of a request, without what no request can send.</summary>
    protected virtual RequestParameters Normalize(SettingObject row, RequestParameters values)
    {
        RequestParameters normalized = [];
        foreach (var (key, value) in values)
        {
            var parameter = row.FindParameter(key);
            if (key is not DigestKey && parameter is not { Use: ParameterUse.Computed })
            {
                normalized[key] = parameter?.Normalize(value) ?? value;
            }
        }

        return Merge(null, normalized);
    }
}
