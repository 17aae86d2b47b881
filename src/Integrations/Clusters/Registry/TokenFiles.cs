using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>The API tokens of added clusters.</summary>
internal sealed class TokenFiles(SecretProtector protector) : SecretFiles(protector, "clusters", "token");
