using System.Buffers;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Platform.WebAccess;
using Jarvis.Safety;
using Microsoft.AspNetCore.WebUtilities;

namespace Jarvis.Maintenance.Apps;

internal enum RegistryStatus
{
    Found,
    NotFound,
    Private,

    /// <summary>The egress rules refused the registry, its token service or a redirect.</summary>
    Blocked,
    RateLimited,
    Unreachable,
    Invalid,
}

internal sealed record RegistryResponse(RegistryStatus Status, string? Digest = null, TimeSpan? RetryAfter = null)
{
    /// <summary>Whether the digest is that of a list of images for several platforms. Null if the registry does not say.</summary>
    public bool? IsIndex { get; init; }

    /// <summary>One page of a repository's tags, without those that are not valid.</summary>
    public IReadOnlyList<string> Tags { get; init; } = [];

    /// <summary>The query of the next page. Null on the last one.</summary>
    public string? NextPage { get; init; }
}

/// <summary>Looks up digests and tags anonymously. It never downloads a manifest, which would count as a pull on Docker Hub.</summary>
internal sealed partial class RegistryClient(PublicWebClient web, TimeProvider time)
{
    public const string FirstPage = "n=1000";

    private const string OciIndex = "application/vnd.oci.image.index.v1+json";
    private const string DockerIndex = "application/vnd.docker.distribution.manifest.list.v2+json";
    private const string OciManifest = "application/vnd.oci.image.manifest.v1+json";
    private const string DockerManifest = "application/vnd.docker.distribution.manifest.v2+json";
    private const string ManifestTypes = $"{OciIndex}, {DockerIndex}, {OciManifest}, {DockerManifest}";
    private const int MaxTokenResponseBytes = 64 * 1024;

    [Limit("Bytes of one page of an image's tags")]
    private const int MaxTagPageBytes = 2 * 1024 * 1024;

    internal static readonly TimeSpan Timeout = TimeSpan.FromSeconds(25);

    [GeneratedRegex(@"\Asha256:[0-9a-f]{64}\z")]
    private static partial Regex DigestPattern { get; }

    [GeneratedRegex(@"\A[!-~]{1,16384}\z")]
    private static partial Regex TokenPattern { get; }

    [GeneratedRegex("""(?<name>[A-Za-z_]+)=(?:"(?<value>[^"]*)"|(?<value>[^,\s]*))""", RegexOptions.NonBacktracking)]
    private static partial Regex ChallengeParameter { get; }

    /// <summary>Only the query of a link is used, so that a registry cannot lead to another address.</summary>
    [GeneratedRegex(@"<[^<>?]*\?(?<query>[A-Za-z0-9_.%=&+~-]{1,2000})>", RegexOptions.NonBacktracking)]
    private static partial Regex NextLink { get; }

    public static bool IsDigest(string text) => DigestPattern.IsMatch(text);

    /// <param name="repository">The repository.</param>
    /// <param name="reference">A valid tag or digest.</param>
    /// <param name="cancellationToken">Cancels the lookup.</param>
    public Task<RegistryResponse> GetDigestAsync(
        ImageRepository repository,
        string reference,
        CancellationToken cancellationToken
    ) =>
        SendAsync(
            repository,
            new(HttpMethod.Head, $"manifests/{reference}", ManifestTypes, (response, _) =>
                Task.FromResult(ReadDigest(response))
            ),
            cancellationToken
        );

    /// <param name="repository">The repository.</param>
    /// <param name="page"><see cref="FirstPage"/>, or the <see cref="RegistryResponse.NextPage"/> of the previous one.</param>
    /// <param name="cancellationToken">Cancels the lookup.</param>
    public Task<RegistryResponse> ListTagsAsync(
        ImageRepository repository,
        string page,
        CancellationToken cancellationToken
    ) =>
        SendAsync(
            repository,
            new(HttpMethod.Get, $"tags/list?{page}", "application/json", ReadTagsAsync),
            cancellationToken
        );

    private async Task<RegistryResponse> SendAsync(
        ImageRepository repository,
        Request request,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            var address = $"{repository.Registry}/v2/{repository.Path}/{request.Path}";
            using var response = await RequestAnonymouslyAsync(request, address, linked.Token);
            return response.StatusCode is HttpStatusCode.Unauthorized
                ? await RequestWithTokenAsync(request, response, repository, linked.Token)
                : await request.Read(response, linked.Token);
        }
        catch (UrlRefusedException)
        {
            return new(RegistryStatus.Blocked);
        }
        catch (Exception e) when (e is JsonException or FormatException or InvalidOperationException)
        {
            return new(RegistryStatus.Invalid);
        }
        catch (Exception e)
            when (e is ReadFailedException or IOException or HttpRequestException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            return new(RegistryStatus.Unreachable);
        }
    }

    /// <summary>Falls back to HTTP only for a host that an administrator has listed.</summary>
    private async Task<HttpResponseMessage> RequestAnonymouslyAsync(
        Request request,
        string address,
        CancellationToken cancellationToken
    )
    {
        var plain = UrlPolicy.Read($"http://{address}");
        try
        {
            return await RequestAsync(request, UrlPolicy.Read($"https://{address}"), null, cancellationToken);
        }
        catch (Exception e) when (e is ReadFailedException or UrlRefusedException && web.IsListed(plain))
        {
            return await RequestAsync(request, plain, null, cancellationToken);
        }
    }

    private Task<HttpResponseMessage> RequestAsync(
        Request request,
        Uri url,
        string? token,
        CancellationToken cancellationToken
    ) => web.RequestAsync(request.Method, url, request.Accept, token, cancellationToken);

    private async Task<RegistryResponse> RequestWithTokenAsync(
        Request request,
        HttpResponseMessage challenge,
        ImageRepository repository,
        CancellationToken cancellationToken
    )
    {
        // After a redirect, the challenge and the token belong to its target.
        var url = challenge.RequestMessage!.RequestUri!;
        if (FindTokenUrl(challenge, repository) is not { } tokenUrl)
        {
            return new(RegistryStatus.Private);
        }

        web.ValidateReferral(url, tokenUrl);
        using var grant = await web.RequestAsync(HttpMethod.Get, tokenUrl, "application/json", null, cancellationToken);
        if (grant.StatusCode is not HttpStatusCode.OK)
        {
            return ReadFailure(grant);
        }

        if (await ReadTokenAsync(grant, cancellationToken) is not { } token)
        {
            return new(RegistryStatus.Invalid);
        }

        using var response = await RequestAsync(request, url, token, cancellationToken);
        return await request.Read(response, cancellationToken);
    }

    private static Uri? FindTokenUrl(HttpResponseMessage challenge, ImageRepository repository)
    {
        var bearer = challenge.Headers.WwwAuthenticate.FirstOrDefault(header =>
            header.Scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase)
        );
        var parameters = ChallengeParameter
            .Matches(bearer?.Parameter ?? "")
            .ToLookup(m => m.Groups["name"].Value, m => m.Groups["value"].Value, StringComparer.OrdinalIgnoreCase);
        if (parameters["realm"].FirstOrDefault() is not { } realm)
        {
            return null;
        }

        Dictionary<string, string?> query = new(StringComparer.Ordinal)
        {
            ["service"] = parameters["service"].FirstOrDefault(),
            ["scope"] = parameters["scope"].FirstOrDefault() ?? $"repository:{repository.Path}:pull",
        };
        return UrlPolicy.Read(QueryHelpers.AddQueryString(realm, query));
    }

    private static async Task<string?> ReadTokenAsync(HttpResponseMessage grant, CancellationToken cancellationToken)
    {
        if (await ReadJsonAsync(grant, MaxTokenResponseBytes, cancellationToken) is not { } json)
        {
            return null;
        }

        return GetToken("token") ?? GetToken("access_token");

        string? GetToken(string name) =>
            json.TryGetProperty(name, out var value) && value.GetString() is { } token && TokenPattern.IsMatch(token)
                ? token
                : null;
    }

    /// <summary>Returns null if the body is larger than the limit.</summary>
    private static async Task<JsonElement?> ReadJsonAsync(
        HttpResponseMessage response,
        int maxBytes,
        CancellationToken cancellationToken
    )
    {
        var buffer = ArrayPool<byte>.Shared.Rent(maxBytes);
        try
        {
            await using var body = await response.Content.ReadAsStreamAsync(cancellationToken);
            var length = await body.ReadAtLeastAsync(
                buffer.AsMemory(0, maxBytes),
                maxBytes,
                throwOnEndOfStream: false,
                cancellationToken
            );
            return length == maxBytes ? null : JsonElement.Parse(buffer.AsSpan(0, length));
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private async Task<RegistryResponse> ReadTagsAsync(
        HttpResponseMessage response,
        CancellationToken cancellationToken
    )
    {
        if (response.StatusCode is not HttpStatusCode.OK)
        {
            return ReadFailure(response);
        }

        var link = response.Headers.TryGetValues("Link", out var links)
            ? links
                .SelectMany(text => text.Split(','))
                .FirstOrDefault(text => text.Contains("next", StringComparison.Ordinal))
            : null;
        var next = link is null ? null : NextLink.Match(link);
        if (
            next is { Success: false }
            || await ReadJsonAsync(response, MaxTagPageBytes, cancellationToken) is not { } json
            || !json.TryGetProperty("tags", out var tags)
        )
        {
            return new(RegistryStatus.Invalid);
        }

        // The page after a full one can be empty, which some registries write as null.
        var names =
            tags.ValueKind is JsonValueKind.Null ? [] : tags.EnumerateArray().Select(tag => tag.GetString() ?? "");
        return new(RegistryStatus.Found)
        {
            Tags = [.. names.Where(name => PulledImage.TagPattern.IsMatch(name))],
            NextPage = next?.Groups["query"].Value,
        };
    }

    private RegistryResponse ReadDigest(HttpResponseMessage response)
    {
        if (response.StatusCode is not HttpStatusCode.OK)
        {
            return ReadFailure(response);
        }

        var digest = response.Headers.TryGetValues("Docker-Content-Digest", out var values) ? values.First() : "";
        bool? isIndex = response.Content.Headers.ContentType?.MediaType switch
        {
            OciIndex or DockerIndex => true,
            OciManifest or DockerManifest => false,
            _ => null,
        };
        return IsDigest(digest) ? new(RegistryStatus.Found, digest) { IsIndex = isIndex } : new(RegistryStatus.Invalid);
    }

    private RegistryResponse ReadFailure(HttpResponseMessage response)
    {
        var status = response.StatusCode switch
        {
            HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => RegistryStatus.Private,
            HttpStatusCode.NotFound => RegistryStatus.NotFound,
            HttpStatusCode.TooManyRequests => RegistryStatus.RateLimited,
            >= HttpStatusCode.InternalServerError => RegistryStatus.Unreachable,
            _ => RegistryStatus.Invalid,
        };
        var retryAfter = response.Headers.RetryAfter;
        return new(status, RetryAfter: retryAfter?.Delta ?? retryAfter?.Date - time.GetUtcNow());
    }

    /// <summary>A request to a path below a repository.</summary>
    private sealed record Request(
        HttpMethod Method,
        string Path,
        string Accept,
        Func<HttpResponseMessage, CancellationToken, Task<RegistryResponse>> Read
    );
}
