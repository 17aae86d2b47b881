using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Runs an allowed read on each of its targets, and reports whatever the result lacks.</summary>
internal sealed class ApiReader(TargetResolver resolver, FanOutQuery fanOut, TimeProvider time)
{
    /// <summary>Leaves room for the errors within the gate's limit, beyond which a result is no longer JSON.</summary>
    [Limit("Size of the answers of one read of the Proxmox API")]
    private const int MaxBytes = 48 * 1024;

    private const int MinBytesPerAnswer = 8 * 1024;

    /// <summary>A dead guest agent blocks one of a node's three pvedaemon workers for seconds.</summary>
    private const int MaxParallelAgentReads = 4;

    [Limit("Unread nodes or guests that one read of the Proxmox API lists with their errors")]
    private const int MaxUnread = 15;

    [Limit("Time after which a read of the Proxmox API with * starts no more requests")]
    private static readonly TimeSpan MaxDuration = TimeSpan.FromSeconds(40);

    public async Task<ApiReadResult> ReadAsync(
        ApiReadRequest request,
        IReadOnlyList<string> fields,
        IReadOnlyList<LiveCluster> clusters,
        CancellationToken cancellationToken
    )
    {
        // The nodes and guests come from the polled state, which may lack some.
        List<UnreadSource> unread = request.Match.Segments.Contains(PathTemplate.Wildcard)
            ? [.. clusters.Select(TargetResolver.GetReadProblem).OfType<UnreadSource>()]
            : [];
        var targets = ApiReadTargets.Find(request, clusters);
        var rows = targets.Count == 0 ? new([], 0, []) : await QueryAsync(request, fields, targets, cancellationToken);
        unread.AddRange(rows.Unread);

        var remaining = MaxBytes;
        var shown = rows
            .Items.TakeWhile((answer, i) => (remaining -= JsonSerializer.Serialize(answer).Length) >= 0 || i == 0)
            .ToList();
        List<string> warnings = [];
        var readsAllGuests = request.Match["vmid"] is PathTemplate.Wildcard;
        foreach (var cluster in readsAllGuests ? clusters : targets.Select(target => target.Cluster).Distinct())
        {
            var privileges = readsAllGuests && cluster.CanSeeAll() ? ["/vms:VM.Audit"] : request.Rule.FilteredWithout;
            warnings.AddRange(await FindMissingPrivilegesAsync(request, cluster, privileges, cancellationToken));
        }

        if (shown.Count < rows.Items.Count || shown.Exists(answer => answer.NotShown > 0))
        {
            warnings.Add("The result is incomplete because of its size. Choose fields, or narrow the path or params.");
        }

        if (fields.Count > 0 && shown.Count > 0 && shown.TrueForAll(answer => IsEmpty(answer.Data)))
        {
            warnings.Add("No answer has any of these fields. Proxmox omits a setting that has its default value.");
        }

        if (unread.Count > MaxUnread)
        {
            warnings.Add($"{unread.Count - MaxUnread} more nodes or guests could not be read.");
        }

        return new(shown, rows.Items.Count - shown.Count, [.. unread.Take(MaxUnread)], warnings);
    }

    private Task<Rows<ApiAnswer>> QueryAsync(
        ApiReadRequest request,
        IReadOnlyList<string> fields,
        List<FanOutTarget> targets,
        CancellationToken cancellationToken
    )
    {
        var started = time.GetTimestamp();
        var maxBytes = Math.Max(MinBytesPerAnswer, (MaxBytes / targets.Count) - 200);
        var maxParallel = request.Rule.Path.Text.Contains("/agent", StringComparison.Ordinal)
            ? MaxParallelAgentReads
            : ParallelReads.Max;
        return fanOut.QueryTargetsAsync<ApiAnswer>(targets, maxParallel, ReadTargetAsync, cancellationToken);

        async Task<IReadOnlyList<ApiAnswer>> ReadTargetAsync(ProxmoxClient client, FanOutTarget target)
        {
            if (time.GetElapsedTime(started) > MaxDuration)
            {
                throw new ReadFailedException("The other reads took too long. Read fewer guests at once.");
            }

            var path = request.Rule.Path.Fill(name =>
                name switch
                {
                    "node" => target.Node,
                    "vmid" => $"{target.Guest!.Vmid}",
                    _ => request.Match[name]!,
                }
            );
            var answer = await client.GetJsonAsync(
                path.Template.Text,
                path.Segments,
                request.Parameters.ToForm(),
                CancellationToken.None
            );
            var data = request.Rule.Mask.Apply(answer);
            if (fields.Count > 0)
            {
                AnswerTrimmer.SelectFields(data, fields, request.Rule.Mask.HasPendingRows);
            }

            // A text that is too long becomes a list of its lines, of which the first fit.
            if (data is JsonValue && AnswerTrimmer.GetSize(data) > maxBytes)
            {
                data = new JsonArray([.. $"{data}".Split('\n').Select(line => JsonValue.Create(line))]);
            }

            var notShown = AnswerTrimmer.Fit(data, maxBytes);
            var element = JsonSerializer.SerializeToElement(data);
            return [new(target.Key, path["node"], target.Guest?.Vmid, target.Guest?.Name, element, notShown)];
        }
    }

    private async Task<IEnumerable<string>> FindMissingPrivilegesAsync(
        ApiReadRequest request,
        LiveCluster cluster,
        IReadOnlyList<string> privileges,
        CancellationToken cancellationToken
    )
    {
        if (privileges.Count == 0)
        {
            return [];
        }

        IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> granted;
        try
        {
            granted = await resolver.QueryAsync(
                cluster,
                client => client.GetPermissionsAsync(cancellationToken),
                cancellationToken
            );
        }
        catch (ReadFailedException failure)
        {
            return [$"It is unknown whether {cluster.Entry.Name} hides entries from Jarvis. {failure.Message}"];
        }

        var tokenId = resolver.GetTokenId(cluster);
        return privileges
            .Select(entry =>
                entry.Split(':') switch
                {
                    [var path, var privilege] when !PermissionEvaluator.HasPrivilege(granted, path, privilege) =>
                        PermissionDenial.ForPrivileges(tokenId, path, [privilege], isRead: true),
                    ["backups"] when !PermissionEvaluator.CanListBackups(granted, request.Match["storage"]!) =>
                        PermissionDenial.ForHiddenBackups(tokenId),
                    _ => null,
                }
            )
            .OfType<PermissionDenial>()
            .Select(denial => $"{cluster.Entry.Name} may have left out entries. {denial.Message}");
    }

    private static bool IsEmpty(JsonElement data) =>
        data.ValueKind switch
        {
            JsonValueKind.Object => data.GetPropertyCount() == 0,
            JsonValueKind.Array => data.EnumerateArray().All(IsEmpty),
            _ => false,
        };
}
