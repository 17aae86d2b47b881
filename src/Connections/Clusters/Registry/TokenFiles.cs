using Jarvis.Platform.Core;

namespace Jarvis.Connections.Clusters;

/// <summary>The API tokens of added clusters.</summary>
internal sealed class TokenFiles(SecretProtector protector) : SecretFiles(protector, "clusters", "token");
