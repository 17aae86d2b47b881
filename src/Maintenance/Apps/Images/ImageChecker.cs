using System.Collections.Concurrent;
using System.Collections.Immutable;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Apps;

/// <summary>Remembers the digest of each tag for all guests, and decides when a registry is asked again.</summary>
internal sealed class ImageChecker(RegistryClient client, TimeProvider time)
{
    [Limit("Registry lookups for image updates per hour")]
    internal const int MaxLookupsPerHour = 300;
    private const int MaxTagsPerPass = 10;
    private const int MaxOriginsPerCheck = 4;
    private const int MaxDigestsPerOrigin = 3;

    [Limit("Pages of an image's tags that are searched for a newer version")]
    internal const int MaxTagPages = 20;

    [Limit("Time between two checks of an image tag")]
    internal static readonly TimeSpan Interval = TimeSpan.FromHours(6);

    [Limit("Time after which the result of an image check expires")]
    internal static readonly TimeSpan MaxAge = Interval * 3;
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan MinInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan OutagePause = TimeSpan.FromMinutes(5);

    [Limit("Pause after a registry answers HTTP 429 without `Retry-After`")]
    private static readonly TimeSpan RateLimitPause = TimeSpan.FromHours(1);

    [Limit("Longest pause that a registry can request")]
    private static readonly TimeSpan MaxPause = TimeSpan.FromDays(1);

    private readonly ConcurrentDictionary<ImageTag, TagState> _tags = new();
    private readonly ConcurrentDictionary<string, Pause> _pauses = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<DateTimeOffset> _lookups = new();

    /// <summary>Returns the status of an image that its tag still points to.</summary>
    public static AppUpdate DescribeUnmoved(ImageTag tag, VersionComparison versions) =>
        versions switch
        {
            _ when !ImageVersion.IsFixed(tag.Name) => new(AppUpdateStatus.UpToDate, ImageNotes.UpToDate),
            { Newer: { } newer } => new(AppUpdateStatus.NewerVersion, ImageNotes.NewerVersion, newer),
            { IsNewest: true } => new(AppUpdateStatus.UpToDate, ImageNotes.Newest),
            { IsComplete: false } when ImageVersion.IsMajorOnly(tag.Name) => new(
                AppUpdateStatus.UpToDate,
                ImageNotes.UpToDate
            ),
            _ => new(AppUpdateStatus.Pinned, ImageNotes.FixedVersion),
        };

    public AppUpdate GetUpdate(PulledImage image)
    {
        var now = time.GetUtcNow();
        var state = _tags.GetValueOrDefault(image.Tag);
        var isCurrent = state?.Digest is not null && now - state.CheckedAt <= MaxAge;
        var isLatest = isCurrent && image.Digests.Contains(state!.Digest);
        Origin? origin = isCurrent && state!.Origins.TryGetValue(image.Identity, out var found) ? found : null;
        // A tag that has moved stays moved during an outage.
        if (!isLatest && origin is Origin.Registry)
        {
            return new(AppUpdateStatus.Available, ImageNotes.Available, state!.Versions.Newer);
        }

        if (isLatest && (state!.Failure is null || state.Versions.Newer is not null))
        {
            return DescribeUnmoved(image.Tag, state.Versions);
        }

        if ((state?.Failure ?? FindPause(image.Tag, now)?.Reason) is { } failure)
        {
            return new(AppUpdateStatus.Unknown, ImageNotes.Describe(failure));
        }

        var note = origin switch
        {
            Origin.Foreign => ImageNotes.Foreign,
            Origin.OnePlatform => ImageNotes.OnePlatform,
            _ => state is null || isCurrent ? ImageNotes.NotChecked : ImageNotes.Expired,
        };
        return new(AppUpdateStatus.Unknown, note);
    }

    public DateTimeOffset? GetCheckTime(PulledImage image) =>
        _tags.GetValueOrDefault(image.Tag) is { Digest: not null } state ? state.CheckedAt : null;

    /// <summary>Checks the first tags that are due, one at a time per registry. Calls must not overlap.</summary>
    public Task CheckDueAsync(IEnumerable<PulledImage> images, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        DeleteExpired(now);
        var registries = images
            .Where(image => image.HasRegistryDigests)
            .GroupBy(image => image.Tag)
            .Where(tag => FindPause(tag.Key, now) is null && IsDue(tag, now))
            .Take(MaxTagsPerPass)
            .GroupBy(tag => tag.Key.Repository.Registry, StringComparer.Ordinal);
        return Task.WhenAll(
            registries.Select(async tags =>
            {
                foreach (var tag in tags)
                {
                    await CheckAsync(tag.Key, [.. tag.DistinctBy(image => image.Identity)], cancellationToken);
                }
            })
        );
    }

    /// <summary>A newly pulled image can be newer than the remembered digest, so it is not compared with it.</summary>
    private bool IsDue(IGrouping<ImageTag, PulledImage> tag, DateTimeOffset now)
    {
        if (!_tags.TryGetValue(tag.Key, out var state) || !WallClock.IsWaiting(state.DueAt, now, Interval))
        {
            return true;
        }

        return state.Failure is null
            && now - state.CheckedAt >= MinInterval
            && tag.Any(image => !image.Digests.Contains(state.Digest) && !state.Origins.ContainsKey(image.Identity));
    }

    private async Task CheckAsync(ImageTag tag, List<PulledImage> images, CancellationToken cancellationToken)
    {
        if (await TryLookUpAsync(tag, tag.Name, cancellationToken) is not { } response)
        {
            return;
        }

        var now = time.GetUtcNow();
        var state = _tags.GetValueOrDefault(tag) ?? new();
        if (response.Digest is not { } digest)
        {
            _tags[tag] = AddFailure(state, response.Status, now);
            return;
        }

        // An image that the registry did not have may have been pushed since.
        var origins = state
            .Origins.Where(origin => origin.Value is Origin.Registry || now < state.DueAt)
            .IntersectBy(images.Select(image => image.Identity), origin => origin.Key)
            .ToDictionary(StringComparer.Ordinal);
        foreach (var image in images.Where(i => i.Digests.Contains(digest) || i.Digests.Contains(state.Digest)))
        {
            origins[image.Identity] = Origin.Registry;
        }

        RegistryStatus? failure = null;
        foreach (var image in images.Where(i => !origins.ContainsKey(i.Identity)).Take(MaxOriginsPerCheck))
        {
            var own = await FindOriginAsync(image, cancellationToken);
            if (own?.Status is not (RegistryStatus.Found or RegistryStatus.NotFound))
            {
                failure = own?.Status;
                break;
            }

            origins[image.Identity] = own switch
            {
                { Status: RegistryStatus.NotFound } => Origin.Foreign,
                { IsIndex: false } when response.IsIndex is true => Origin.OnePlatform,
                _ => Origin.Registry,
            };
        }

        _tags[tag] = new()
        {
            Digest = digest,
            CheckedAt = now,
            DueAt = now + (failure is { } cause && IsTemporary(cause) ? RetryInterval : Interval),
            Failure = failure,
            Origins = origins,
            Versions = state.Versions,
        };
        if (ImageVersion.IsComparable(tag.Name))
        {
            var versions = await CompareVersionsAsync(tag, state.Versions, cancellationToken);
            _tags[tag] = _tags[tag] with { Versions = versions };
        }
    }

    /// <summary>A newer version that was found earlier stays known if the tags cannot be read to their end.</summary>
    private async Task<VersionComparison> CompareVersionsAsync(
        ImageTag tag,
        VersionComparison earlier,
        CancellationToken cancellationToken
    )
    {
        List<string> tags = [];
        var query = RegistryClient.FirstPage;
        for (var pages = 0; pages < MaxTagPages; pages++)
        {
            var page = await TrySendAsync(tag, () => client.ListTagsAsync(tag.Repository, query, cancellationToken));
            if (page?.Status is not RegistryStatus.Found)
            {
                break;
            }

            tags.AddRange(page.Tags);
            if (page.NextPage is null)
            {
                return ImageVersion.Compare(tag.Name, tags, isComplete: true);
            }

            query = page.NextPage;
        }

        return ImageVersion.Compare(
            tag.Name,
            earlier.Newer is null ? tags : [.. tags, earlier.Newer],
            isComplete: false
        );
    }

    /// <summary>An engine can also report digests for an image that it built. Only the registry knows whether it has them.</summary>
    private async Task<RegistryResponse?> FindOriginAsync(PulledImage image, CancellationToken cancellationToken)
    {
        RegistryResponse best = new(RegistryStatus.NotFound);
        foreach (var digest in image.Digests.Take(MaxDigestsPerOrigin))
        {
            var response = await TryLookUpAsync(image.Tag, digest, cancellationToken);
            if (response is { Status: RegistryStatus.Found, IsIndex: false })
            {
                // Podman records the digest of the platform's image beside that of its list.
                best = response;
            }
            else if (response?.Status is not RegistryStatus.NotFound)
            {
                return response;
            }
        }

        return best;
    }

    private Task<RegistryResponse?> TryLookUpAsync(
        ImageTag tag,
        string reference,
        CancellationToken cancellationToken
    ) => TrySendAsync(tag, () => client.GetDigestAsync(tag.Repository, reference, cancellationToken));

    /// <summary>Returns null without a request if the registry is paused or the hourly limit is reached.</summary>
    private async Task<RegistryResponse?> TrySendAsync(ImageTag tag, Func<Task<RegistryResponse>> send)
    {
        lock (_lookups)
        {
            if (_lookups.Count >= MaxLookupsPerHour || FindPause(tag, time.GetUtcNow()) is not null)
            {
                return null;
            }

            _lookups.Enqueue(time.GetUtcNow());
        }

        var response = await send();
        if (IsTemporary(response.Status))
        {
            var usual = response.Status is RegistryStatus.RateLimited ? RateLimitPause : OutagePause;
            var ticks = Math.Clamp((response.RetryAfter ?? usual).Ticks, MinInterval.Ticks, MaxPause.Ticks);
            _pauses[tag.Repository.Registry] = new(response.Status, time.GetUtcNow().AddTicks(ticks));
        }

        return response;
    }

    private static bool IsTemporary(RegistryStatus status) =>
        status is RegistryStatus.RateLimited or RegistryStatus.Unreachable;

    private static TagState AddFailure(TagState state, RegistryStatus status, DateTimeOffset now) =>
        IsTemporary(status)
            ? state with
            {
                Failure = status,
                DueAt = now + RetryInterval,
            }
            : new() { Failure = status, DueAt = now + Interval };

    private Pause? FindPause(ImageTag tag, DateTimeOffset now) =>
        _pauses.TryGetValue(tag.Repository.Registry, out var pause) && WallClock.IsWaiting(pause.Until, now, MaxPause)
            ? pause
            : null;

    private void DeleteExpired(DateTimeOffset now)
    {
        while (_lookups.TryPeek(out var oldest) && (now - oldest).Duration() >= TimeSpan.FromHours(1))
        {
            _lookups.TryDequeue(out _);
        }

        foreach (var (tag, _) in _tags.Where(entry => now - entry.Value.DueAt > MaxAge))
        {
            _tags.TryRemove(tag, out _);
        }

        foreach (var (registry, _) in _pauses.Where(entry => now >= entry.Value.Until))
        {
            _pauses.TryRemove(registry, out _);
        }
    }

    private enum Origin
    {
        Foreign,
        Registry,

        /// <summary>The engine knows the digest for its platform only, which never equals that of the tag's list.</summary>
        OnePlatform,
    }

    private sealed record Pause(RegistryStatus Reason, DateTimeOffset Until);

    private sealed record TagState
    {
        /// <summary>The tag's digest at <see cref="CheckedAt"/>.</summary>
        public string? Digest { get; init; }
        public DateTimeOffset CheckedAt { get; init; }
        public DateTimeOffset DueAt { get; init; }

        public VersionComparison Versions { get; init; }

        /// <summary>Why the last attempt failed.</summary>
        public RegistryStatus? Failure { get; init; }

        /// <summary>Where each image that guests had at that time came from.</summary>
        public IReadOnlyDictionary<string, Origin> Origins { get; init; } = ImmutableDictionary<string, Origin>.Empty;
    }
}
