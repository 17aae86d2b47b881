using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Hosts.Ssh;
using Jarvis.Server.LanguageModels.Providers;
using Jarvis.Server.Platform.Hosting;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>
/// Every string that can be an event type or an error code: the string literals of the built assemblies, and the
/// codes that the server composes from a prefix and an enum member.
/// </summary>
internal static class IdentifierSurface
{
    public static IReadOnlyList<SurfaceEntry> Collect()
    {
        var literals = ServerAssemblies.All.Append(typeof(SafetyKernel).Assembly).SelectMany(ReadLiterals).ToHashSet();
        return
        [
            .. literals
                .Concat(Compose<SshErrorKind>("SSH_", JsonNamingPolicy.SnakeCaseUpper.ConvertName))
                .Concat(Compose<ProviderErrorKind>("PROVIDER_", name => name.ToUpperInvariant()))
                .Select(text => new SurfaceEntry(text)),
        ];

        IEnumerable<string> Compose<TEnum>(string prefix, Func<string, string> format)
            where TEnum : struct, Enum =>
            literals.Contains(prefix) ? Enum.GetNames<TEnum>().Select(name => prefix + format(name)) : [];
    }

    private static List<string> ReadLiterals(Assembly assembly)
    {
        using var image = new PEReader(File.OpenRead(assembly.Location));
        var metadata = image.GetMetadataReader();
        var literals = new List<string>();
        var handle = MetadataTokens.UserStringHandle(1);
        while (!handle.IsNil)
        {
            literals.Add(metadata.GetUserString(handle));
            handle = metadata.GetNextHandle(handle);
        }

        return literals;
    }
}
