namespace Jarvis.Platform.Core;

/// <summary>The location of the web app.</summary>
public sealed class WebOptions
{
    /// <summary>
    /// Folder of the built web app. Defaults to <c>ASPNETCORE_WEBROOT</c>, or <c>wwwroot</c> next to the executable.
    /// </summary>
    public string? Root { get; set; }
}
