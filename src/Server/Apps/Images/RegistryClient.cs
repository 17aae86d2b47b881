using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Jarvis.Server.Platform.Tools;
using Jarvis.Server.WebAccess;
using Microsoft.AspNetCore.WebUtilities;

namespace Jarvis.Server.Apps.Images;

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
}

/// <summary>Looks up digests anonymously. It never downloads a manifest, which would count as a pull on Docker Hub.</summary>
internal sealed partial class RegistryClient(PublicWebClient web, TimeProvider time)
{
    private const string OciIndex = "application/vnd.oci.image.index.v1+json";
    private const string DockerIndex = "application/vnd.docker.distribution.manifest.list.v2+json";
    private const string OciManifest = "application/vnd.oci.image.manifest.v1+json";
    private const string DockerManifest = "application/vnd.docker.distribution.manifest.v2+json";
    private const string ManifestTypes = $"{OciIndex}, {DockerIndex}, {OciManifest}, {DockerManifest}";
    private const int MaxTokenResponseBytes = 64 * 1024;

    internal static readonly TimeSpan Timeout = TimeSpan.FromSeconds(25);

    [GeneratedRegex(@"\Asha256:[0-9a-f]{64}\z")]
    private static partial Regex DigestPattern { get; }

    [GeneratedRegex(@"\A[!-~]{1,16384}\z")]
    private static partial Regex TokenPattern { get; }

    [GeneratedRegex("""(?<name>[A-Za-z_]+)=(?:"(?<value>[^"]*)"|(?<value>[^,\s]*))""", RegexOptions.NonBacktracking)]
    private static partial Regex ChallengeParameter { get; }

    public static bool IsDigest(string text) => DigestPattern.IsMatch(text);

    /// <param name="repository">The repository.</param>
    /// <param name="reference">A valid tag or digest.</param>
    /// <param name="cancellationToken">Cancels the lookup.</param>
    public async Task<RegistryResponse> GetDigestAsync(
        ImageRepository repository,
        string reference,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            var address = $"{repository.Registry}/v2/{repository.Path}/manifests/{reference}";
            using var response = await RequestAnonymouslyAsync(address, linked.Token);
            return response.StatusCode is HttpStatusCode.Unauthorized
                ? await RequestWithTokenAsync(response, repository, linked.Token)
                : ReadDigest(response);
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
    private async Task<HttpResponseMessage> RequestAnonymouslyAsync(string address, CancellationToken cancellationToken)
    {
        var plain = UrlPolicy.Read($"http://{address}");
        try
        {
            return await RequestManifestAsync(UrlPolicy.Read($"https://{address}"), null, cancellationToken);
        }
        catch (Exception e) when (e is ReadFailedException or UrlRefusedException && web.IsListed(plain))
        {
            return await RequestManifestAsync(plain, null, cancellationToken);
        }
    }

    private Task<HttpResponseMessage> RequestManifestAsync(
        Uri url,
        string? token,
        CancellationToken cancellationToken
    ) => web.RequestAsync(HttpMethod.Head, url, ManifestTypes, token, cancellationToken);

    private async Task<RegistryResponse> RequestWithTokenAsync(
        HttpResponseMessage challenge,
        ImageRepository repository,
        CancellationToken cancellationToken
    )
    {
        // After a redirect, the challenge and the token belong to its target.
        var manifestUrl = challenge.RequestMessage!.RequestUri!;
        if (FindTokenUrl(challenge, repository) is not { } tokenUrl)
        {
            return new(RegistryStatus.Private);
        }

        web.ValidateReferral(manifestUrl, tokenUrl);
        using var grant = await web.RequestAsync(HttpMethod.Get, tokenUrl, "application/json", null, cancellationToken);
        if (grant.StatusCode is not HttpStatusCode.OK)
        {
            return ReadFailure(grant);
        }

        if (await ReadTokenAsync(grant, cancellationToken) is not { } token)
        {
            return new(RegistryStatus.Invalid);
        }

        using var response = await RequestManifestAsync(manifestUrl, token, cancellationToken);
        return ReadDigest(response);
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
        var buffer = new byte[MaxTokenResponseBytes + 1];
        await using var body = await grant.Content.ReadAsStreamAsync(cancellationToken);
        var length = await body.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken);
        if (length > MaxTokenResponseBytes)
        {
            return null;
        }

        var json = JsonElement.Parse(buffer.AsSpan(0, length));
        return GetToken("token") ?? GetToken("access_token");

        string? GetToken(string name) =>
            json.TryGetProperty(name, out var value) && value.GetString() is { } token && TokenPattern.IsMatch(token)
                ? token
                : null;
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
}
