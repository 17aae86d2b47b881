namespace Jarvis.Platform.Auth;

/// <summary>
/// The two session cookies and the device cookie, all HttpOnly. Browsers send cookies to every port of a host, so the
/// names include an ID derived from the signing key to keep servers on the same host apart.
/// </summary>
public sealed class AuthCookies(SigningKey key)
{
    private readonly string _serverId = Convert.ToHexStringLower(key.Mac("cookies").AsSpan(0, 4));

    public string RefreshName => $"jarvis_refresh_{_serverId}";
    public string HubName => $"jarvis_access_{_serverId}";
    public string DeviceName => $"jarvis_device_{_serverId}";
    public string SsoName => $"jarvis_sso_{_serverId}";

    public const string RefreshPath = "/api/auth";
    public const string HubPath = "/hubs";

    [Limit("Time for which a browser that has signed in has its own count of failed sign-ins")]
    private static readonly TimeSpan DeviceLifetime = TimeSpan.FromDays(365);

    internal void Set(HttpContext context, SessionService sessionService, ActiveSession session)
    {
        var lifetime = session.Row.ExpiresAt - session.Row.RotatedAt;
        context.Response.Cookies.Append(
            RefreshName,
            sessionService.CreateRefreshToken(session),
            CreateOptions(context, RefreshPath, lifetime)
        );
        context.Response.Cookies.Append(
            HubName,
            sessionService.CreateHubToken(session),
            CreateOptions(context, HubPath, lifetime)
        );
    }

    internal void SetDevice(HttpContext context, string cookie) =>
        context.Response.Cookies.Append(DeviceName, cookie, CreateOptions(context, RefreshPath, DeviceLifetime));

    /// <summary>Sets the cookie that ties a single sign-on flow to the browser that started it.</summary>
    internal void SetSso(HttpContext context, string browserId, TimeSpan lifetime) =>
        context.Response.Cookies.Append(SsoName, browserId, CreateOptions(context, RefreshPath, lifetime));

    internal void Clear(HttpContext context)
    {
        context.Response.Cookies.Delete(RefreshName, CreateOptions(context, RefreshPath, null));
        context.Response.Cookies.Delete(HubName, CreateOptions(context, HubPath, null));
    }

    private static CookieOptions CreateOptions(HttpContext context, string path, TimeSpan? lifetime) =>
        new()
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Strict,
            Secure = context.Request.IsHttps,
            Path = path,
            MaxAge = lifetime,
            IsEssential = true,
        };
}
