using System.Text.RegularExpressions;

namespace Jarvis.Server.Platform.Formatting;

/// <summary>Words a failed Proxmox request for a user, without the request's method, path, address and status.</summary>
internal static partial class RequestErrorText
{
    private const string Request = @"\b(?:GET|POST|PUT|DELETE) /\S* at \S+: ";

    /// <summary>Returns the causes in an error text without their requests. Any other text is unchanged.</summary>
    public static string Simplify(string error)
    {
        if (!RequestPrefix().IsMatch(error))
        {
            return error;
        }

        var causes = RequestPrefix()
            .Replace(RepeatedCause().Replace(error, "${first}"), match =>
                match.Groups["status"].Success ? "Proxmox reported: " : ""
            );
        return $"{causes.Replace(" | ", "; ", StringComparison.Ordinal).TrimEnd('.')}.";
    }

    [GeneratedRegex($"{Request}(?<status>[1-5][0-9]{{2}} )?")]
    private static partial Regex RequestPrefix();

    /// <summary>A request that failed at every endpoint has one message for each of them.</summary>
    [GeneratedRegex($@"(?<first>{Request}(?<cause>[^|]+))(?: \| {Request}\k<cause>)+")]
    private static partial Regex RepeatedCause();
}
