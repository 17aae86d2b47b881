using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Secrets;

namespace Jarvis.Server.Clusters.Registry;

/// <summary>The API tokens of added clusters.</summary>
internal sealed class TokenFiles(SecretProtector protector) : SecretFiles(protector, "clusters", "token");
