using Jarvis.Platform.Connections;

namespace Jarvis.Platform.Auth;

internal enum OidcPurpose
{
    SignIn,
    Confirm,
    Test,
}

/// <summary>The circumstances of a flow. It can be completed only in those in which it was started.</summary>
/// <param name="Purpose">What the result is used for.</param>
/// <param name="Owner">The browser's cookie for a sign-in, otherwise the session ID.</param>
/// <param name="RedirectUri">The page to which the provider returns the browser.</param>
internal sealed record OidcFlowContext(OidcPurpose Purpose, string Owner, string RedirectUri)
{
    /// <summary>A static page. It is outside <c>/api</c>, which rejects navigations from other sites.</summary>
    private const string RedirectPath = "/sso.html";

    public static OidcFlowContext ForSession(OidcPurpose purpose, CurrentUser user, HttpRequest request) =>
        new(purpose, user.Session.ToString("N"), GetRedirectUri(request));

    /// <summary>The host and origin check has already accepted both headers.</summary>
    public static string GetRedirectUri(HttpRequest request) =>
        request.Headers.Origin.ToString() is { Length: > 0 } origin
            ? origin + RedirectPath
            : $"{request.Scheme}://{request.Host}{RedirectPath}";

    public string GetBinding(Connection<OidcSettings> provider) =>
        $"{Purpose} {provider.Version} {RedirectUri} {Owner}";

    public override string ToString() => Purpose.ToString();
}
