using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Turns requests to restart, start or update an app into tool calls.</summary>
internal sealed class AppIntentSource(AppNameSource source, LiveClusters clusters) : IIntentSource
{
    private const int MaxChoices = 4;
    private const int MaxRestarts = 10;

    public async Task<Intent?> ResolveAsync(
        Utterance message,
        Intent parsed,
        DialogueContext context,
        CancellationToken cancellationToken
    )
    {
        var isOpen = parsed is Intent.Unrecognized { Miss: not null, IsSmallTalk: false } or { IsDeadEnd: true };
        var request = AppRequest.Parse(message);
        var parts = isOpen ? new RemarkSplitter(message, context).ListClauses().ToList() : [];
        if (request is null && parts.Count == 0)
        {
            return null;
        }

        List<CurrentGuestApps> guests = [.. await source.ListAppsAsync(clusters.All, cancellationToken)];
        return (request is null ? null : Resolve(message, request, parsed, context, guests))
            ?? parts.Select(ProposePart).FirstOrDefault(proposal => proposal is not null);

        Intent? ProposePart(RequestPart part)
        {
            var partial = AppRequest.Parse(part.Message);
            if (partial is { Name: "it" })
            {
                // "Sonarr is stuck, restart it."
                var named = message.Tokenized.Words.Where(word => FindSpelling(guests, word) is not null).ToList();
                partial = named is [var only] ? partial with { Name = only } : null;
            }

            var intent = partial is null ? null : Resolve(part.Message, partial, parsed, part.Context, guests);
            return intent is null ? null : part.ToProposal(intent);
        }
    }

    private static Intent? Resolve(
        Utterance message,
        AppRequest request,
        Intent parsed,
        DialogueContext context,
        List<CurrentGuestApps> allGuests
    )
    {
        var guests = allGuests.FindAll(request.Places.Includes);
        var name = request.Name;
        var isGuestName = false;
        var isAnswered = parsed is Intent.ToolCalls { Action: not null, IsExact: true };
        if (name is "it" && AppSubject.FindPrevious(context, guests) is { } previous)
        {
            name = previous;
        }
        else if (!request.IsExplicit && (isAnswered || AppSubject.HasOtherMeaning(message.WithText(name))))
        {
            // A guest is often named after its app, and the parser has no update for a VM.
            if (request.Kind is not ActionKind.Change || isAnswered)
            {
                return null;
            }

            isGuestName = true;
            guests.RemoveAll(g => !name.Equals(g.Guest.Name, StringComparison.OrdinalIgnoreCase));
        }

        List<CurrentApp> apps = [.. guests.SelectMany(guest => guest.Apps)];
        if (FindSpelling(guests, name) is not { } spelling)
        {
            return null;
        }

        var named = AppLookup.Find(apps, spelling);
        var hosts = guests.FindAll(guest => guest.Apps.Any(named.Contains));
        if (hosts is not [var host])
        {
            return AskForGuest(message, name, hosts);
        }

        var subject = new AppSubject(spelling, host);
        Intent? intent = request.Kind switch
        {
            ActionKind.Restart => CreateRestart(message, subject),
            ActionKind.Start when named is [{ Item.State: AppState.Stopped or AppState.Failed }] => CreateRestart(
                message,
                subject
            ),
            ActionKind.Stop => new Intent.DirectReply(
                $"{spelling} is an app in {host.Guest.DisplayName}. I can restart an app, but not stop it. "
                    + "Stop it from the guest's console."
            ),
            // The VM of that name can still be updated.
            ActionKind.Change when isGuestName && named[0].App.Container is { Compose: null } => null,
            ActionKind.Change => OfferUpdate(subject),
            _ => new Intent.DirectReply(
                $"{spelling} in {host.Guest.DisplayName} is not a single stopped app, so nothing was started. "
                    + $"To restart it, say “restart {spelling}”."
            ),
        };
        return intent is null ? null : intent with { ModelHint = AppSubject.CreateHint(request.Name, host) };
    }

    /// <summary>Returns the name, title or Compose name that differs from the user's words only in case and separators.</summary>
    private static string? FindSpelling(List<CurrentGuestApps> guests, string name)
    {
        var wanted = FuzzyMatcher.Normalize(name);
        return AppSubject
            .ListSpellings(guests)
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

        var calls = targets.ConvertAll(app => new ToolCallRequest(
            "restart_app",
            subject.CreateArguments(subject.GetArgument(app))
        ));
        return new(calls, IsExact: true) { Action = ActionKind.Restart, HasOwnSubject = true };
    }

    /// <summary>An app that is neither a Compose service nor a community script is updated with its guest's packages.</summary>
    private static Intent OfferUpdate(AppSubject subject)
    {
        var app = subject.Named[0];
        var guest = subject.Guest.Guest.DisplayName;
        if (app.App.Container is { Compose: null })
        {
            return new Intent.DirectReply(
                $"{subject.Name} in {guest} was not started with Compose, so I cannot update it."
            );
        }

        var isPackage = app.App is { Container: null, Script: null };
        var name = app.Item.Project == subject.Name ? subject.Name : subject.GetArgument(app);
        var arguments = subject.CreateArguments(isPackage ? null : name);
        var title = isPackage ? $"Update the packages of {guest}" : $"Update {subject.Name} in {guest}";
        return new Intent.Suggestion(
            $"{subject.Name} is an app in {guest}. Nothing has changed yet: use the button to review and run the update."
        )
        {
            Offer = new("safe_update_guest", JsonElement.Parse(arguments.ToJsonString()), title),
        };
    }
}
