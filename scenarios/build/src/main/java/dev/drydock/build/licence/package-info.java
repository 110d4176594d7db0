/** Lists the third-party software in the packages and in the lab page, with its licences. */
package dev.drydock.build.licence;
