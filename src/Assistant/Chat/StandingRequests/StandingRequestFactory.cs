using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>The arguments that both kinds of standing request have.</summary>
internal sealed record RequestTerms(string? Question, string? Until, string? TimeZone);

/// <summary>Validates the arguments of a new standing request. Every refusal is a <see cref="WrongStateException"/>.</summary>
internal sealed class StandingRequestFactory(LiveClusters clusters, ChannelStore channels, TimeProvider time)
{
    [Limit("Default duration of a standing request with a condition")]
    internal const int DefaultConditionDays = 7;

    [Limit("Longest duration of a standing request with a condition")]
    internal const int MaxConditionDays = 30;

    [Limit("Longest duration of a scheduled report")]
    internal const int MaxScheduleDays = 365;

    [Limit("Minimum time between the repetitions of a scheduled report")]
    internal static readonly TimeSpan MinInterval = TimeSpan.FromHours(1);

    public async Task<StandingRequest> CreateConditionAsync(
        StandingCondition condition,
        string? cluster,
        ResourceRef? target,
        int? percent,
        RequestTerms terms,
        CancellationToken cancellationToken
    )
    {
        var request = await CreateAsync(terms, DefaultConditionDays, MaxConditionDays, cancellationToken);
        request = request with
        {
            Condition = condition,
            Cluster = cluster ?? clusters.Only?.Key ?? "",
            Target = target?.ToString(),
            Percent = percent,
        };
        if (cluster is not null && clusters.Find(cluster) is null)
        {
            throw new WrongStateException($"There is no cluster {cluster}.", "cluster");
        }

        var check = ConditionCheck.Create(request, clusters, request.CreatedAt);
        check.Prepare();
        if (check.Run().Report is { } report)
        {
            throw new WrongStateException($"{report} There is nothing to wait for.");
        }

        return check.Request with
        {
            ObservationsJson = check.Seen.ToJson(),
            Description =
                check.Describe() + (request.Question is null ? "" : $", and then answer “{request.Question}”"),
        };
    }

    /// <summary>Returns the request, and its description without the question.</summary>
    public async Task<(StandingRequest Request, string Headline)> CreateScheduledAsync(
        string schedule,
        RequestTerms terms,
        CancellationToken cancellationToken
    )
    {
        var request = await CreateAsync(terms, MaxScheduleDays, MaxScheduleDays, cancellationToken);
        var now = request.CreatedAt;
        var timing = Parse("schedule", () => LooseTimeReader.ReadMessageTime(schedule, request.GetZone(), now));
        var runs = Parse("schedule", () => timing.RequireRuns(now, 1));
        if (timing.IsRecurring && RepeatsTooOften(timing, now))
        {
            throw new WrongStateException("A report can repeat at most once an hour.", "schedule");
        }

        if (runs[0] > request.ExpiresAt)
        {
            throw new WrongStateException(
                $"The first report would be due after the request ends on {Timestamps.Format(request.ExpiresAt)}.",
                "schedule"
            );
        }

        var headline = $"Report {timing.Describe()} ({timing.Zone.Id})";
        var scheduled = request with
        {
            Schedule = timing.Text,
            TimeZone = timing.Zone.Id,
            NextRunAt = runs[0],
            ExpiresAt = timing.IsRecurring ? request.ExpiresAt : runs[0],
            Description = $"{headline}: “{DisplayFormat.Capitalize(request.Question!)}”",
        };
        return (scheduled, headline);
    }

    /// <summary>Compares a whole year of runs, in UTC, because daylight saving brings two of them closer once.</summary>
    private static bool RepeatsTooOften(ScheduleTiming timing, DateTimeOffset now)
    {
        var runs = new ScheduleTiming(timing.Text, TimeZoneInfo.Utc)
            .GetRunsAfter(now.AddDays(-1))
            .TakeWhile(at => at <= now.AddDays(MaxScheduleDays + 1));
        return runs.Zip(runs.Skip(1)).Any(pair => pair.Second - pair.First < MinInterval);
    }

    private static T Parse<T>(string argument, Func<T> parse)
    {
        try
        {
            return parse();
        }
        catch (FormatException e)
        {
            throw new WrongStateException(e.Message, argument);
        }
    }

    private async Task<StandingRequest> CreateAsync(
        RequestTerms terms,
        int defaultDays,
        int maxDays,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var zone = terms.TimeZone is { } name
            ? Parse("time_zone", () => TimeZones.Parse(name))
            : NotificationRouter.GetTimeZone(await channels.ReadSettingsAsync(cancellationToken));
        var expiry = terms.Until is { } until
            ? Parse("until", () => LooseTimeReader.ReadDeadline(until, zone, now))
            : now.AddDays(defaultDays);
        if (expiry > now.AddDays(maxDays))
        {
            throw new WrongStateException(
                $"This request can last at most {maxDays} days. Choose an earlier end.",
                "until"
            );
        }

        return new()
        {
            Question = terms.Question is null ? null : ReadQuestion(terms.Question, now),
            TimeZone = zone.Id,
            CreatedAt = now,
            ExpiresAt = expiry,
        };
    }

    /// <summary>The gate would refuse an action at every run, so one that the parser recognizes is refused now.</summary>
    private string ReadQuestion(string text, DateTimeOffset now)
    {
        var question = PlainText.Stripped(text).ReplaceLineEndings(" ").Trim();
        if (question.Length == 0)
        {
            throw new WrongStateException("The question is empty.", "question");
        }

        var message = new Utterance(question, [.. clusters.All.Select(cluster => cluster.Current.View)]);
        return IntentParser.Parse(message, DialogueContext.Empty, now) is Intent.ToolCalls { Action: not null }
            ? throw new WrongStateException(
                "A standing request only reads and reports. To run an action later, create a schedule.",
                "question"
            )
            : question;
    }
}
