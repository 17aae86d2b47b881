using System.Text;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Answers.Formatters;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>Turns tool results into a short chat answer that starts with the fact that the user asked for.</summary>
internal sealed class ResponseFormatter(Intent.ToolCalls intent, DateTimeOffset now)
{
    /// <summary>Used to name clusters, and the guests of an action that the message did not mention.</summary>
    public IReadOnlyList<ClusterView> Clusters { get; init; } = [];

    /// <summary>Formats the answer. The tool results must be in the order of the calls.</summary>
    public string Format(IReadOnlyList<ToolAnswer> answers)
    {
        if (intent.Parts.Count > 0)
        {
            return DescribeParts(answers);
        }

        var needsHeading =
            intent is { Target: null } or { Action: not null }
            || intent.Target.Or.Any(other => other.Cluster != intent.Target.Cluster);
        return (needsHeading ? GetClusterHeading(intent) : "") + Describe(answers);
    }

    /// <summary>Asks whether to run the action.</summary>
    public string FormatProposal() =>
        GetClusterHeading(intent) + new ActionFormatter(intent, Clusters).DescribeProposal();

    private string Describe(IReadOnlyList<ToolAnswer> answers)
    {
        if (intent.Action is null)
        {
            answers = [.. answers.Select(answer => UnreadSourceNames.Apply(answer, Clusters))];
        }

        if (intent.Action is null && Clusters.Count > 1 && FindOnlyCluster(intent) is null)
        {
            answers =
            [
                .. answers.Select(
                    (a, i) => ClusterLabels.AddToRows(a, intent.Requests.ElementAtOrDefault(i), Clusters)
                ),
            ];
        }

        if (intent.Focus.Query is { } query)
        {
            return new GuestQueryAnswer(query, Clusters, now).Describe(answers);
        }

        var text = new StringBuilder();
        if (intent.Preamble is { } preamble)
        {
            text.Append(preamble).Append(preamble.EndsWith('\n') ? "" : " ");
        }

        // The dialog would refuse a protected guest too.
        if (
            answers.Count > 0
            && answers.All(a => DeletionLink.Applies(a.Tool))
            && answers.Any(a => a.Verdict is not "DENY_PROTECTED")
        )
        {
            text.Append(DeletionLink.Describe([intent.Target, .. intent.OtherTargets]));
        }
        else if (intent.Action is not null)
        {
            text.AppendJoin(' ', new ActionFormatter(intent, Clusters).DescribeOutcomes(answers));
        }
        else
        {
            var failures = answers.Where(a => a.Status is not ToolStatus.Completed).ToList();
            var completed = answers.Where(a => a.Status is ToolStatus.Completed).ToList();
            if (intent.Topic is Topic.Lookup)
            {
                text.AppendJoin(
                    "\n\n",
                    intent
                        .Requests.Zip(answers)
                        .Where(call => call.Second.Status is ToolStatus.Completed)
                        .Select(call => DescribeLookup(call.First, call.Second))
                );
            }
            else if (completed.Count > 0)
            {
                text.AppendJoin(
                    ' ',
                    completed
                        .SelectMany(a => DetailAnswer.Describe(intent, a, now))
                        .Prepend(DescribeReadResults(completed))
                );
            }

            foreach (var failure in failures.Select(DescribeReadFailure).Distinct(StringComparer.Ordinal))
            {
                text.Append(text.Length > 0 && !char.IsWhiteSpace(text[^1]) ? " " : "").Append(failure);
            }
        }

        return text.ToString().Trim();
    }

    /// <inheritdoc cref="ActionFormatter.DescribeUpgrade"/>
    public static string? DescribeUpgrade(ToolAnswer answer) => ActionFormatter.DescribeUpgrade(answer);

    /// <inheritdoc cref="GuestConfigFormatter.GetDisks"/>
    public static IReadOnlyList<GuestVolume> GetDisks(JsonElement settings) => GuestConfigFormatter.GetDisks(settings);

    private string DescribeParts(IReadOnlyList<ToolAnswer> answers)
    {
        var texts = new List<(string Heading, string Text)>();
        var needsHeadings = intent.Target is null || FindOnlyCluster(intent) is null;
        var offset = 0;
        foreach (var part in intent.Parts)
        {
            var formatter = new ResponseFormatter(part, now) { Clusters = Clusters };
            List<ToolAnswer> own = [.. answers.Skip(offset).Take(part.Requests.Count)];
            texts.Add(
                part.Parts.Count > 0
                    ? ("", formatter.DescribeParts(own))
                    : (needsHeadings ? GetClusterHeading(part) : "", formatter.Describe(own))
            );
            offset += part.Requests.Count;
        }

        texts = [.. texts.Distinct()];
        return string.Join(
            ' ',
            texts.Select((t, i) => i > 0 && texts[i - 1].Heading == t.Heading ? t.Text : t.Heading + t.Text)
        );
    }

    /// <summary>Returns the key of the cluster to which all calls are limited, or null.</summary>
    private static string? FindOnlyCluster(Intent.ToolCalls calls) =>
        calls.Requests.Select(call => call.FindCluster()).Distinct().ToList() is [var key] ? key : null;

    // A cluster's status already has its name.
    private string GetClusterHeading(Intent.ToolCalls calls) =>
        Clusters.Count > 1
        && calls is { Requests: [{ Tool: not "get_cluster_status" }, ..] }
        && ClusterNames.Find(Clusters, FindOnlyCluster(calls)) is { } label
            ? $"In {label}: "
            : "";

    public static string DescribeReadFailure(ToolAnswer answer) =>
        answer.Status switch
        {
            ToolStatus.Refused => $"I was not allowed to look that up: {answer.Text}",
            ToolStatus.Running => "The lookup is still running.",
            _ => $"The lookup failed: {answer.Text}",
        };

    /// <summary>Describes one result of a lookup from the capability index, which may have run for several nodes.</summary>
    private string DescribeLookup(ToolCallRequest call, ToolAnswer answer)
    {
        var text = DescribeReadResults([answer]);
        var names = intent.Focus.UsedNames;
        if (answer.Result is { } result && names.Count > 0 && !names.Any(text.Mentions))
        {
            return $"The result does not mention {DisplayFormat.List(names)}."
                + result.DescribeTruncation()
                + result.DescribeUnavailable();
        }

        return intent.Requests.Count > 1 && call.Arguments["node"]?.ToString() is { } node && !text.Mentions(node)
            ? $"On {node}:\n\n{text}"
            : text;
    }

    private string DescribeReadResults(List<ToolAnswer> answers)
    {
        var first = answers[0];
        if (first.Result is not { } result)
        {
            return first.Text is { Length: > 0 } text ? PlainText.Shown(text, 1_500) : "There are no results.";
        }

        // If the message names several guests or nodes, each one is described.
        if (
            intent.OtherTargets.Count > 0
            && first.Tool is "get_guest_status" or "get_node_status" or "get_guest_config" or "get_snapshots"
        )
        {
            return string.Join(
                ' ',
                answers
                    .Where(a => a.Tool == first.Tool && a.Result is not null)
                    .Select(a => a.Result!.Value)
                    .Select(r =>
                        first.Tool switch
                        {
                            "get_guest_status" => new GuestFormatter(intent).DescribeGuest(r, default),
                            "get_node_status" => new NodeFormatter(intent, now).DescribeNode(r, default),
                            "get_snapshots" => new BackupFormatter(intent, now).DescribeSnapshots(r),
                            _ => new GuestConfigFormatter(intent).DescribeConfig(r),
                        }
                    )
            );
        }

        return first.Tool switch
        {
            "get_guest_status" => new GuestFormatter(intent).DescribeGuest(
                result,
                answers.Skip(1).Select(a => a.Result).OfType<JsonElement>().FirstOrDefault()
            ),
            "get_node_status" => new NodeFormatter(intent, now).DescribeNode(
                result,
                answers.Skip(1).Select(a => a.Result).OfType<JsonElement>().FirstOrDefault()
            ),
            "get_cluster_status" => new ClusterFormatter(intent).DescribeClusters(
                result,
                answers.Skip(1).Select(a => a.Result).OfType<JsonElement>().FirstOrDefault()
            ),
            "get_schedules" => ScheduleFormatter.DescribeSchedules(result, intent.Target),
            "find_guest_placement" => CapacityQuery.Describe(intent, result),
            "predict_node_loss" => NodeLossFormatter.Describe(result),
            "get_cluster_resources" => new ResourceListFormatter(intent).DescribeResources(result),
            "get_vms" or "get_containers" => new ResourceListFormatter(intent).DescribeGuestList(
                [.. answers.SelectMany(a => a.Result!.Value.ReadRows())],
                answers.Sum(a => (int)(a.Result!.Value.ReadNumber("notShown") ?? 0)),
                answers
            ),
            "get_storage" => new StorageFormatter(intent).DescribeStorages(result) + result.DescribeTruncation(),
            "get_storage_usage" => string.Join(
                ' ',
                answers.Select(a => StorageFormatter.DescribeUsage(a.Result!.Value))
            ),
            "get_storage_content" => StorageFormatter.DescribeStorageContent([.. answers.Select(a => a.Result!.Value)])
                + new StorageFormatter(intent).DescribeTemplates(),
            "get_guest_config" => new GuestConfigFormatter(intent).DescribeConfig(result),
            "get_snapshots" => new BackupFormatter(intent, now).DescribeSnapshots(result),
            "get_backups" => new BackupFormatter(intent, now).DescribeBackups(result),
            "get_backup_coverage" when intent.Target?.Guest is not null => RestorabilityFormatter.Describe(result, now),
            "get_recent_tasks" when TaskQuery.IsFiltered(intent.Focus) => TaskQuery.Describe(intent, result, now)
                + result.DescribeUnavailable(),
            "get_recent_tasks" => new ActivityFormatter(intent, now).DescribeTasks(result),
            "get_task_log" => ActivityFormatter.DescribeTaskLog(result),
            "get_events" => new ActivityFormatter(intent, now).DescribeEvents(result),
            "get_incidents" when intent.Topic is Topic.Approvals => PendingApprovals.Describe(result),
            "get_problems" => new ProblemFormatter(intent).DescribeProblems(answers),
            "get_alerts" or "get_incidents" => ProblemFormatter.DescribeAlertsAndIncidents(answers),
            "get_recommendations" => RecommendationFormatter.DescribeRecommendations(result),
            "get_jarvis_update" => RecommendationFormatter.DescribeJarvisUpdate(result),
            "get_metrics_history" => new MetricHistoryFormatter(intent).DescribeMetricHistory(result),
            "find_resource" => ResourceListFormatter.DescribeSearchResults(result),
            "get_ups_status" => UpsFormatter.Describe(result, now),
            "get_spend" => SpendingFormatter.DescribeSpending(result),
            "list_reminders" => new MemoryFormatter(now).DescribeReminders(result),
            "recall" => MemoryFormatter.DescribeMemories(result) + result.DescribeUnavailable(),
            "get_who_is_home" => new HomeFormatter(now).DescribePresence(result),
            "get_presence_history" => new HomeFormatter(now).DescribePresenceHistory(result),
            "get_thermostat_status" => HomeFormatter.DescribeThermostats(result),
            "get_lock_status" => new HomeFormatter(now).DescribeLocks(result),
            "whos_at_door" or "query_nvr_detections" or "get_unknown_visitors" => new CameraFormatter(
                intent,
                now
            ).DescribeDetections(result),
            "get_recognized_faces" => new CameraFormatter(intent, now).DescribeFaces(result),
            "get_camera_snapshot" => CameraFormatter.DescribeCameraSnapshots(answers),
            "show_live_feed" or "close_live_feed" => CameraFormatter.DescribeLiveFeed(result),
            "get_entity_state" => HomeFormatter.DescribeEntities(answers),
            "get_cluster_at" => string.Join(
                ' ',
                result.ValueKind is JsonValueKind.Array
                    ? result.EnumerateArray().Select(ClusterFormatter.DescribePastState)
                    : [ClusterFormatter.DescribePastState(result)]
            ),
            _ => string.Join(
                "\n\n",
                answers
                    .Select(a => a.Result)
                    .OfType<JsonElement>()
                    .Select(r =>
                        NodeDetailFormatter.Describe(first.Tool, r)
                        ?? new ResultRenderer(Clusters, now, first.ResultType)
                        {
                            Names = intent.Focus.UsedNames,
                        }.Render(r)
                    )
            ),
        };
    }
}
