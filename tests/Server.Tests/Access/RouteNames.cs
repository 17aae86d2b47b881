using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Routing;

namespace Jarvis.Server.Tests.Access;

internal static partial class RouteNames
{
    /// <summary>Returns one name per HTTP method, such as <c>GET /api/clusters/{}</c>.</summary>
    public static IEnumerable<string> Get(RouteEndpoint route)
    {
        var path = Parameter.Replace(route.RoutePattern.RawText ?? "", "{}").Trim('/');
        var methods = route.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? [];
        return methods.DefaultIfEmpty("ANY").Select(method => $"{method} /{path}");
    }

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Parameter { get; }
}
