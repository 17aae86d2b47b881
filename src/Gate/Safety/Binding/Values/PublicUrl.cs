namespace Jarvis.Safety;

/// <summary>A syntactically valid web URL. Whether its host is public is known only after DNS resolution.</summary>
public sealed record PublicUrl
{
    private PublicUrl(string text, Uri value)
    {
        Text = text;
        Value = value;
    }

    public static string Legal => "an https:// or http:// URL without a username or password";

    /// <summary>The original text.</summary>
    public string Text { get; }

    public Uri Value { get; }

    public override string ToString() => Text;

    /// <exception cref="UrlRefusedException">The URL is not allowed.</exception>
    internal static PublicUrl Parse(string text) => new(text, UrlPolicy.Read(text));
}
