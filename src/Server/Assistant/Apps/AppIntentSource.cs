using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Apps;
using Jarvis.Server.Apps.Alerts;
using Jarvis.Server.Apps.Catalog;
using Jarvis.Server.Assistant.Answers.Formatters;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Apps;

/// <summary>Turns messages about apps into tool calls.</summary>
internal sealed class AppIntentSource(AppNameSource source, AppReader reader, LiveClusters clusters, TimeProvider time)
    : IIntentSource
{
    private const int MaxChoices = 4;
    private const int MaxRestarts = 10;
    private const int LogLines = 20;
    private const int CauseLogLines = 5;

    public async Task<Intent?> ResolveAsync(
        Utterance message,
        Intent parsed,
        DialogueContext context,
        CancellationToken cancellationToken
    )
    {
        if (AppRequest.Parse(message) is not { } request)
        {
            return null;
        }

        List<CurrentGuestApps> guests =
        [
            .. (await source.ListAppsAsync(clusters.All, cancellationToken)).Where(request.Includes),
        ];
        if (request.Kind is AppRequestKind.Updates)
        {
            return guests.Count == 0
                ? null
                : Lookup([new("get_apps", [])], answers => AppAnswers.DescribeUpdates(answers[0], guests));
        }

        if (request.Kind is AppRequestKind.Problems)
        {
            return guests.Count == 0
                ? null
                : Lookup([new("get_apps", [])], answers => AppAnswers.DescribeProblems(answers[0], guests));
        }

        if (request.Kind is AppRequestKind.Contents)
        {
            return request.Guests.Count > 0 && guests is [{ Apps.Count: > 0 } only] ? CreateContentsLookup(only) : null;
        }

        var name = request.Name;
        var isGuestName = false;
        if (name is "it" && context.Previous?.Requests is [{ Arguments: var last }, ..] && last["app"] is { } previous)
        {
            name = previous.ToString();
            guests.RemoveAll(g => g.Cluster.Key != $"{last["cluster"]}" || $"{g.Guest.Vmid}" != $"{last["guest"]}");
        }
        else if (!request.IsExplicit && MeansSomethingElse(message.WithText(name), parsed))
        {
            // A guest is often named after its app. Its own logs, and a VM's updates, have no answer.
            if (request.Kind is not (AppRequestKind.Logs or AppRequestKind.Update) || IsAnswered(parsed))
            {
                return null;
            }

            isGuestName = true;
            guests.RemoveAll(g => !name.Equals(g.Guest.Name, StringComparison.OrdinalIgnoreCase));
        }

        List<CurrentApp> apps = [.. guests.SelectMany(guest => guest.Apps)];
        if (FindSpelling(apps, name) is not { } spelling)
        {
            return null;
        }

        var named = AppLookup.Find(apps, spelling);
        var hosts = guests.FindAll(guest => guest.Apps.Any(named.Contains));
        if (hosts is not [var host])
        {
            return AskForGuest(message, name, hosts);
        }

        var subject = new AppSubject(spelling, host, named, AppLookup.FindWithProject(host.Apps, spelling));
        Intent? intent = request.Kind switch
        {
            AppRequestKind.Restart => CreateRestart(message, subject),
            AppRequestKind.Start when named is [{ Item.State: AppState.Stopped or AppState.Failed }] => CreateRestart(
                message,
                subject
            ),
            AppRequestKind.Stop => new Intent.DirectReply(
                $"{spelling} is an app in {host.Guest.DisplayName}. I can restart an app, but not stop it. "
                    + "Stop it from the guest's console."
            ),
            // The VM of that name can still be updated.
            AppRequestKind.Update when isGuestName && named[0].App.Container is { Compose: null } => null,
            AppRequestKind.Update => OfferUpdate(subject),
            AppRequestKind.Logs => Lookup([CreateLogsCall(subject, LogLines)], answers =>
                AppAnswers.DescribeLog(answers[0], subject.Focus)
            ),
            AppRequestKind.Cause => CreateCauseLookup(subject),
            _ => Lookup([CreateCall("get_apps", host, spelling)], answers => DescribeStatus(answers[0], subject)),
        };
        return intent is null ? null : intent with { ModelHint = CreateHint(request.Name, host) };
    }

    /// <summary>A guest, node, node service or storage keeps its name, and no app takes over a word such as "everything".</summary>
    private static bool MeansSomethingElse(Utterance name, Intent parsed) =>
        name.NamedResources.Any(resource => resource.Length == name.Tokenized.Words.Count)
        || name.Tokenized.Words.All(Vocabulary.IsCoreWord)
        || name.Tokenized.Words.All(Vocabulary.IsService)
        || IsAnswered(parsed);

    private static bool IsAnswered(Intent parsed) =>
        parsed is Intent.ToolCalls { IsExact: true, IsDeadEnd: false, Topic: not Topic.SearchResults };

    /// <summary>Returns the name, title or Compose name that differs from the user's words only in case and separators.</summary>
    private static string? FindSpelling(List<CurrentApp> apps, string name)
    {
        var wanted = FuzzyMatcher.Normalize(name);
        return apps.SelectMany(app => new[] { app.Item.Name, app.Item.Project, app.App.Container?.Compose?.Service })
            .OfType<string>()
            .Where(AppText.IsSafeName)
            .Concat(apps.Select(app => AppCatalog.Find(app.App)?.Title).OfType<string>())
            .Where(candidate => wanted.Length > 0 && FuzzyMatcher.Normalize(candidate) == wanted)
            .OrderBy(candidate => !candidate.Equals(name, StringComparison.OrdinalIgnoreCase))
            .FirstOrDefault();
    }

    private static Intent.Suggestion AskForGuest(Utterance message, string name, List<CurrentGuestApps> hosts)
    {
        var spansClusters = hosts.DistinctBy(host => host.Cluster.Key).Count() > 1;
        var text = message.Tokenized.Text.TrimEnd('?', '.', '!', ' ');
        var list = DisplayFormat.List(hosts.Select(host => host.Guest.DisplayName + DescribeCluster(host)));
        var choices = hosts.Take(MaxChoices).Select(CreateChoice).ToList();
        return new(
            $"There is an app “{name}” in {list}. Which one do you mean? Say, for example, “{choices[0].Label}”."
        )
        {
            Choices = choices,
            BypassesModel = true,
        };

        string DescribeCluster(CurrentGuestApps host) => spansClusters ? $" on {host.Cluster.Key}" : "";

        ChatChoice CreateChoice(CurrentGuestApps host)
        {
            var isUnique = host.Cluster.Current.View.Guests.Count(guest => guest.Name == host.Guest.Name) == 1;
            var guest = isUnique ? host.Guest.Name : FormattableString.Invariant($"guest {host.Guest.Vmid}");
            return new($"{text} in {guest}{DescribeCluster(host)}", null, null);
        }
    }

    /// <summary>Restarts the named containers, after those of their project that are broken. Jobs do not run again.</summary>
    private static Intent.ToolCalls? CreateRestart(Utterance message, AppSubject subject)
    {
        var named = subject.Named.Where(app => subject.Named.Count == 1 || app.App.IsRunning());
        var targets = subject.Broken.Where(app => app.App.WasSeenRunning).Union(named).ToList();
        var isOneApp = subject.Named.Count == 1 || subject.Named.All(app => app.Item.Project == subject.Name);
        if (message.SentenceType is not SentenceType.Request || !isOneApp || targets.Count is 0 or > MaxRestarts)
        {
            return null;
        }

        var calls = targets.ConvertAll(app => CreateCall("restart_app", subject.Guest, subject.GetArgument(app)));
        return new(calls, Topic.Action, IsExact: true) { Action = ActionKind.Restart, HasOwnSubject = true };
    }

    /// <summary>An app that is neither a Compose service nor a community script is updated with its guest's packages.</summary>
    private static Intent OfferUpdate(AppSubject subject)
    {
        var (host, app) = (subject.Guest, subject.Named[0]);
        var guest = host.Guest.DisplayName;
        if (app.App.Container is { Compose: null })
        {
            return new Intent.DirectReply(
                $"{subject.Name} in {guest} was not started with Compose, so I cannot update it."
            );
        }

        var isPackage = app.App is { Container: null, Script: null };
        var arguments = new JsonObject { ["guest"] = host.Guest.Vmid, ["cluster"] = host.Cluster.Key };
        if (!isPackage)
        {
            arguments["app"] = app.Item.Project == subject.Name ? subject.Name : subject.GetArgument(app);
        }

        var title = isPackage ? $"Update the packages of {guest}" : $"Update {subject.Name} in {guest}";
        return new Intent.Suggestion(
            $"{subject.Name} is an app in {guest}. Nothing has changed yet: use the button to review and run the update."
        )
        {
            Offer = new("safe_update_guest", JsonElement.Parse(arguments.ToJsonString()), title),
        };
    }

    private Intent.ToolCalls CreateContentsLookup(CurrentGuestApps guest) =>
        Lookup([new("get_apps", new() { ["guest"] = guest.Guest.Vmid, ["cluster"] = guest.Cluster.Key })], answers =>
            AppAnswers.DescribeContents(answers[0], reader.GetLatest(guest), time.GetUtcNow())
        );

    private Intent.ToolCalls CreateCauseLookup(AppSubject subject)
    {
        var host = subject.Guest;
        var status = CreateCall("get_apps", host, subject.Name);
        var isRunning = host.Guest.Status is GuestStatus.Running;
        var brokenInGuest = host.Apps.Count(app => AppProblemRules.FindKind(host, app) is not null);
        // The diagnosis is about a whole guest, and reads journals that a narrower scope may not see.
        if (host.Cluster.CanSeeAll() && (!isRunning || brokenInGuest > 0 && brokenInGuest == subject.Broken.Count))
        {
            var arguments = new JsonObject
            {
                ["target"] = host.Guest.Ref.ToString(),
                ["symptom"] = isRunning ? "service_down" : "unspecified",
                ["cluster"] = host.Cluster.Key,
            };
            var diagnosis = Lookup([new("diagnose", arguments)], null);
            return Lookup([status, .. diagnosis.Requests], answers =>
                $"{DescribeStatus(answers[0], subject)}\n\n{DiagnosisFormatter.Describe(diagnosis, [answers[1]], time.GetUtcNow())}"
            );
        }

        return isRunning
            ? Lookup([status, CreateLogsCall(subject, CauseLogLines)], answers =>
                $"{DescribeStatus(answers[0], subject)}\n\n{AppAnswers.DescribeLog(answers[1], subject.Focus)}"
            )
            : Lookup([status], answers => DescribeStatus(answers[0], subject));
    }

    /// <summary>The lookup has read the guest again, so the subject's own state is out of date.</summary>
    private string DescribeStatus(ToolAnswer answer, AppSubject subject) =>
        AppAnswers.DescribeStatus(
            answer,
            AppSubject.Find(subject.Name, reader.GetLatest(subject.Guest)),
            time.GetUtcNow()
        );

    private static ToolCallRequest CreateLogsCall(AppSubject subject, int lines)
    {
        var call = CreateCall("get_app_logs", subject.Guest, subject.GetArgument(subject.Focus));
        call.Arguments["lines"] = lines;
        return call;
    }

    private static ToolCallRequest CreateCall(string tool, CurrentGuestApps host, string app) =>
        new(
            tool,
            new()
            {
                ["app"] = app,
                ["guest"] = host.Guest.Vmid,
                ["cluster"] = host.Cluster.Key,
            }
        );

    private static Intent.ToolCalls Lookup(
        IReadOnlyList<ToolCallRequest> calls,
        Func<IReadOnlyList<ToolAnswer>, string>? describe
    ) => new(calls, Topic.Lookup, IsExact: true) { Describe = describe, HasOwnSubject = true };

    /// <summary>It quotes only the user's own words, so it needs no tags for untrusted text.</summary>
    private static string CreateHint(string name, CurrentGuestApps host) =>
        $"# App in the question (from the server)\n\"{name}\" is an app inside {host.Guest.DisplayName} in the cluster with "
        + $"key {host.Cluster.Key}. Do not restart that guest for it. Use get_apps, get_app_logs and restart_app with the "
        + $"arguments app and guest, and {host.Guest.Ref} as the target of a diagnosis.";
}
